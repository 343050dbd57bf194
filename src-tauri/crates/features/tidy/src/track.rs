//! Reads the points of a GPX track.

use kinfolio_catalog::{Kind, PhotoFile, Position};
use kinfolio_common::limits::TRACK_BYTES_MAX;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

/// Points that follow sooner are left out.
const INTERVAL_MS: u64 = 20_000;

/// Where somebody was, and when by the clocks there.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Point {
    pub(crate) wall_ms: i64,
    pub(crate) position: Position,
}

pub(crate) fn is_track(photo: &PhotoFile) -> bool {
    let ending = photo.name.rsplit('.').next();
    photo.metadata.kind == Kind::File
        && photo.folder != kinfolio_core::reading::photo::GUEST_FOLDER
        && photo.size <= TRACK_BYTES_MAX
        && ending.is_some_and(|ending| ending.eq_ignore_ascii_case("gpx"))
}

/// A file that is cut or damaged gives the points before that.
pub(crate) fn read(text: &str) -> Vec<Point> {
    let mut reader = Reader::from_str(text);
    let mut points = Vec::new();
    let mut position = None;
    let mut is_time = false;
    let mut last_ms = i64::MIN;
    loop {
        match reader.read_event() {
            Ok(Event::Start(start)) if start.local_name().into_inner() == "trkpt" => {
                position = position_of(&start);
            }
            Ok(Event::Start(start)) => is_time = start.local_name().into_inner() == "time",
            Ok(Event::End(end)) if end.local_name().into_inner() == "trkpt" => position = None,
            Ok(Event::Text(text)) if std::mem::take(&mut is_time) => {
                if let Some(position) = position
                    && let Ok(ms) = text
                        .xml10_content()
                        .trim()
                        .parse()
                        .map(jiff::Timestamp::as_millisecond)
                    && ms.abs_diff(last_ms) >= INTERVAL_MS
                    && let Some(minutes) =
                        kinfolio_places::offset_at(position.lat, position.lon, ms)
                {
                    points.push(Point {
                        wall_ms: ms + i64::from(minutes) * 60_000,
                        position,
                    });
                    last_ms = ms;
                }
            }
            Ok(Event::Eof) | Err(_) => return points,
            Ok(_) => {}
        }
    }
}

fn position_of(point: &BytesStart<'_>) -> Option<Position> {
    let degrees = |name: &str| {
        point
            .try_get_attribute(name)
            .ok()??
            .value
            .trim()
            .parse()
            .ok()
    };
    Position::new(degrees("lat")?, degrees("lon")?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ten_times_as_many_points_take_at_most_ten_times_the_allocations() {
        let allocations = |count: i64| {
            let point = |minute| {
                let time = jiff::Timestamp::from_second(1_563_000_000 + 60 * minute).unwrap();
                format!(r#"<trkpt lat="48.85" lon="2.35"><time>{time}</time></trkpt>"#)
            };
            let text = format!("<gpx>{}</gpx>", String::from_iter((0..count).map(point)));
            let read = || assert_eq!(read(&text).len() as i64, count);
            allocation_counter::measure(read).count_total
        };
        // The first look for a time zone loads their data.
        allocations(1);
        assert!(allocations(1000) <= 11 * allocations(100));
    }
}
