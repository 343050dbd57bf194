//! Writes the receipt's note about an imported GPX file. Tidy up later proposes places from its tracks, so the note
//! says which time they cover, or why they are of no use.

use std::path::Path;

use kinfolio_common::limits::TRACK_BYTES_MAX;
use kinfolio_formats::gpx;
use kinfolio_messages::Message;

use crate::messages;

/// The note for the GPX file at `path`. Returns `None` if the file cannot be read.
pub(super) fn advice(path: &Path, name: &str) -> Option<Message> {
    if path.metadata().ok()?.len() > TRACK_BYTES_MAX {
        return Some(messages::TRACK_TOO_LARGE.with("max", TRACK_BYTES_MAX >> 20));
    }
    let tracks = gpx::read(&std::fs::read(path).ok()?);
    let times = || {
        let points = tracks.iter().flat_map(|track| &track.points);
        points.filter_map(|point| jiff::Timestamp::from_millisecond(point.unix_ms).ok())
    };
    let Some((first, last)) = times().min().zip(times().max()) else {
        return Some(messages::TRACK_WITHOUT_TIMES.into());
    };
    let [first, last] = [first, last].map(|time| time.strftime("%Y-%m-%d %H:%M").to_string());
    let message = if tracks.iter().any(|track| track.lacks_zone) {
        messages::TRACK_WITHOUT_ZONE.with("first", first)
    } else {
        messages::TRACK_COVERS
            .with("name", name)
            .with("first", first)
    };
    Some(message.with("last", last))
}
