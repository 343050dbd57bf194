//! Limits for the XML in a request. `dav-server` builds a tree of it by recursion, and a stack overflow ends the
//! process.

use axum::extract::Request;
use axum::http::{Method, StatusCode};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use kinfolio_api_types::Problem;
use kinfolio_common::limits::{
    BODY_TIME_MAX, DAV_NAMESPACE_BYTES_MAX, DAV_XML_BYTES_MAX, DAV_XML_DEPTH_MAX,
    DAV_XML_ELEMENTS_MAX,
};
use tokio::time::timeout;
use xml::reader::{EventReader, XmlEvent};

/// The same request, if its body is a file, empty, or XML within the limits. Also returns that XML.
pub(super) async fn checked(request: Request) -> Result<(Request, bytes::Bytes), Problem> {
    if matches!(*request.method(), Method::PUT | Method::PATCH) {
        return Ok((request, bytes::Bytes::new()));
    }
    let (head, body) = request.into_parts();
    let refused =
        |status, reason| Problem::new(status, "bad_body", format!("the request's XML {reason}"));
    let body = match timeout(
        BODY_TIME_MAX,
        Limited::new(body, DAV_XML_BYTES_MAX).collect(),
    )
    .await
    {
        Ok(Ok(body)) => body.to_bytes(),
        Ok(Err(error)) if error.is::<LengthLimitError>() => {
            return Err(refused(StatusCode::PAYLOAD_TOO_LARGE, "is too large"));
        }
        _ => return Err(refused(StatusCode::BAD_REQUEST, "did not arrive")),
    };
    match fault(&body) {
        None => Ok((Request::from_parts(head, body.clone().into()), body)),
        // RFC 4918, section 9.3.
        Some(reason) if head.method == "MKCOL" => {
            Err(refused(StatusCode::UNSUPPORTED_MEDIA_TYPE, reason))
        }
        Some(reason) => Err(refused(StatusCode::BAD_REQUEST, reason)),
    }
}

/// Reads with the streaming parser that `dav-server` builds on, so that both see the same elements in any encoding.
fn fault(body: &[u8]) -> Option<&'static str> {
    if body.is_empty() {
        return None;
    }
    if has_dtd(body) {
        return Some("has a DTD");
    }
    let mut depth = 0;
    let mut elements = 0;
    for event in EventReader::new(body) {
        match event {
            Ok(XmlEvent::StartElement { namespace, .. }) => {
                depth += 1;
                elements += 1;
                let names: String = namespace
                    .iter()
                    .flat_map(|(prefix, uri)| [prefix, uri])
                    .collect();
                if depth > DAV_XML_DEPTH_MAX {
                    return Some("is nested too deeply");
                }
                if elements > DAV_XML_ELEMENTS_MAX || names.len() > DAV_NAMESPACE_BYTES_MAX {
                    return Some("has too many elements or namespaces");
                }
                // A stored property is parsed again, and its namespaces must not turn into elements then.
                if names.contains(['<', '"']) {
                    return Some("has a namespace that is not a URI");
                }
            }
            Ok(XmlEvent::EndElement { .. }) => depth -= 1,
            Ok(_) => {}
            Err(_) => return Some("is not well-formed"),
        }
    }
    None
}

/// Looks at the bytes, because the parser expands the entities in a DTD before it reports it. Without zero bytes, the
/// keyword is the same in all encodings that the parser knows.
fn has_dtd(body: &[u8]) -> bool {
    const KEYWORD: &[u8] = b"<!DOCTYPE";
    let narrow: Vec<_> = body.iter().copied().filter(|&byte| byte != 0).collect();
    narrow.windows(KEYWORD.len()).any(|part| part == KEYWORD)
}
