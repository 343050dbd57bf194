//! Reads the tracks in a GPX file.

use jiff::civil::DateTime;
use jiff::tz::Offset;
use kinfolio_metadata::Position;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

/// Points that follow sooner are left out.
const INTERVAL_MS: u64 = 20_000;

/// What one device has recorded. Its segments are joined, because watches begin a new one after each rest.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Track {
    /// At least one, in the order of time.
    pub points: Vec<Point>,
    /// Whether its times name no zone. GPX prescribes UTC, so that is how they are read, but some devices write the
    /// local time.
    pub lacks_zone: bool,
}

/// Where somebody was.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// When, in Unix milliseconds.
    pub unix_ms: i64,
    /// Where.
    pub position: Position,
}

/// Whether this is the name of a GPX file.
pub fn has_ending(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, ending)| ending.eq_ignore_ascii_case("gpx"))
}

/// The tracks that have points with times. A file that is cut or damaged gives the points before that.
pub fn read(bytes: &[u8]) -> Vec<Track> {
    let text = String::from_utf8_lossy(bytes);
    let mut reader = Reader::from_str(&text);
    let mut tracks = Vec::new();
    let mut track = Track::default();
    let mut position = None;
    let mut is_time = false;
    loop {
        match reader.read_event() {
            Ok(Event::Start(start)) => match start.local_name().into_inner() {
                "trkpt" => position = position_of(&start),
                name => is_time = name == "time",
            },
            Ok(Event::End(end)) => match end.local_name().into_inner() {
                "trkpt" => position = None,
                "trk" => tracks.extend(std::mem::take(&mut track).finished()),
                _ => {}
            },
            Ok(Event::Text(text)) if std::mem::take(&mut is_time) => {
                if let Some(position) = position {
                    track.add(position, text.xml10_content().trim());
                }
            }
            Ok(Event::Eof) | Err(_) => break,
            Ok(_) => {}
        }
    }
    tracks.extend(track.finished());
    tracks
}

impl Track {
    fn add(&mut self, position: Position, time: &str) {
        let zoned = time.parse::<jiff::Timestamp>().ok();
        let plain = || {
            Offset::UTC
                .to_timestamp(time.parse::<DateTime>().ok()?)
                .ok()
        };
        let Some(unix_ms) = zoned.or_else(plain).map(jiff::Timestamp::as_millisecond) else {
            return;
        };
        self.lacks_zone |= zoned.is_none();
        let is_due = |last: &Point| unix_ms.abs_diff(last.unix_ms) >= INTERVAL_MS;
        if self.points.last().is_none_or(is_due) {
            self.points.push(Point { unix_ms, position });
        }
    }

    fn finished(mut self) -> Option<Self> {
        self.points.sort_by_key(|point| point.unix_ms);
        (!self.points.is_empty()).then_some(self)
    }
}

fn position_of(point: &BytesStart<'_>) -> Option<Position> {
    let degrees = |name: &str| {
        let attribute = point.try_get_attribute(name).ok()??;
        attribute.value.trim().parse().ok()
    };
    // Some devices write 0, 0 while they have no fix.
    Position::new(degrees("lat")?, degrees("lon")?).filter(|at| at.lat != 0.0 || at.lon != 0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHANIA: Position = Position {
        lat: 35.51,
        lon: 24.02,
    };

    fn times(text: &str) -> Vec<(Vec<i64>, bool)> {
        let seconds = |track: &Track| track.points.iter().map(|one| one.unix_ms / 1000).collect();
        let tracks = read(text.as_bytes());
        Vec::from_iter(tracks.iter().map(|one| (seconds(one), one.lacks_zone)))
    }

    fn point(time: &str) -> String {
        format!(r#"<trkpt lat="35.51" lon="24.02"><time>1970-01-01T{time}</time></trkpt>"#)
    }

    #[test]
    fn a_track_that_is_cut_gives_its_valid_points() {
        let text = r#"<gpx><metadata><time>2020-01-01T00:00:00Z</time></metadata><trk><trkseg>
            <trkpt lat="95" lon="0"><time>1970-01-01T00:00:00Z</time></trkpt>
            <trkpt lat="0" lon="0"><time>1970-01-01T00:00:30Z</time></trkpt>
            <trkpt lon="24.02" lat="35.51"><ele>3</ele> <time>1970-01-01T00:01:00.000Z</time></trkpt><trkpt lat="#;
        let expected = Point {
            unix_ms: 60_000,
            position: CHANIA,
        };
        assert_eq!(read(text.as_bytes())[0].points, [expected]);
    }

    #[test]
    fn segments_are_joined_and_tracks_are_not() {
        let [first, second, third] = ["00:00:00Z", "01:01:00+01:00", "00:02:00"].map(point);
        let text = format!(
            "<gpx><trk><trkseg>{first}</trkseg><trkseg>{second}</trkseg></trk><trk/><trk>{third}</trk></gpx>"
        );
        assert_eq!(times(&text), [(vec![0, 60], false), (vec![120], true)]);
    }
}
