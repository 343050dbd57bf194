//! Answers `Range` headers (RFC 9110, section 14). Does no I/O.

use std::ops::Range;

use axum::body::Body;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use http_range_header::parse_range_header;
use kinfolio_api_types::Problem;

/// The part of a body that a `Range` header requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Asked {
    /// All of it: there is no range, or one that may be ignored (other units, several ranges, or an invalid value).
    Whole,
    /// These bytes; never empty and never past the end.
    Part(Range<u64>),
    /// Outside the body: status 416.
    Unsatisfiable,
}

/// Parses the value of a `Range` header for a body of `len` bytes.
pub(crate) fn asked(header: Option<&str>, len: u64) -> Asked {
    let ranges = header.and_then(|value| parse_range_header(value).ok());
    let Some(range) = ranges.filter(|ranges| ranges.len() == 1) else {
        return Asked::Whole;
    };
    match range.validate(len).as_deref() {
        Ok([part]) => Asked::Part(*part.start()..part.end() + 1),
        _ => Asked::Unsatisfiable,
    }
}

/// The response with this `range` of a file of `len` bytes, or with all of it.
pub(crate) fn response(range: Option<&Range<u64>>, len: u64, body: Body) -> Response {
    let sent = range.map_or(len, |range| range.end - range.start);
    let headers = [
        (header::ACCEPT_RANGES, "bytes".to_owned()),
        (header::CONTENT_LENGTH, sent.to_string()),
    ];
    let Some(Range { start, end }) = range else {
        return (headers, body).into_response();
    };
    let range = [(
        header::CONTENT_RANGE,
        format!("bytes {start}-{}/{len}", end - 1),
    )];
    (StatusCode::PARTIAL_CONTENT, range, headers, body).into_response()
}

/// The response to a range outside a file of `len` bytes.
pub(crate) fn unsatisfiable(len: u64) -> Response {
    let detail = format!("the requested range is outside the file, which has {len} bytes");
    let status = StatusCode::RANGE_NOT_SATISFIABLE;
    let problem = Problem::new(status, "range_not_satisfiable", detail);
    ([(header::CONTENT_RANGE, format!("bytes */{len}"))], problem).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges() {
        let check = |header: &str, len: u64, expect: Asked| {
            assert_eq!(asked(Some(header), len), expect, "{header} of {len}");
        };
        assert_eq!(asked(None, 10), Asked::Whole);
        check("bytes=0-0", 10, Asked::Part(0..1));
        check("bytes=2-5", 10, Asked::Part(2..6));
        check("bytes=2-", 10, Asked::Part(2..10));
        check("bytes=-3", 10, Asked::Part(7..10));
        check("bytes=-30", 10, Asked::Part(0..10));
        check("bytes=5-99999999999999999999999", 10, Asked::Part(5..10));
        check("bytes=10-", 10, Asked::Unsatisfiable);
        check("bytes=99999999999999999999999-", 10, Asked::Unsatisfiable);
        check("bytes=-0", 10, Asked::Unsatisfiable);
        check("bytes=0-0", 0, Asked::Unsatisfiable);
        check("bytes=5-2", 10, Asked::Whole);
        check("bytes=0-1,3-4", 10, Asked::Whole);
        check("bytes=+1-2", 10, Asked::Whole);
        check("bytes=-", 10, Asked::Whole);
        check("lines=1-2", 10, Asked::Whole);
    }
}
