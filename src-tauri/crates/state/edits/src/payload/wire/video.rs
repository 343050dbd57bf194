//! Converts the place of a video inside a photo's file.

use super::proto;
use kinfolio_metadata::EmbeddedVideo;

pub(super) fn to_wire(video: EmbeddedVideo) -> proto::EmbeddedVideo {
    proto::EmbeddedVideo {
        start: video.start,
        length: video.length,
    }
}

/// `None` if there is none, or it does not lie within a file of this size.
pub(super) fn from_wire(video: Option<proto::EmbeddedVideo>, size: u64) -> Option<EmbeddedVideo> {
    let proto::EmbeddedVideo { start, length } = video?;
    let fits = start.checked_add(length).is_some_and(|end| end <= size);
    (length > 0 && fits).then_some(EmbeddedVideo { start, length })
}
