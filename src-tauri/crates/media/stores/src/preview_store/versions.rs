//! Uses the previews of one version of a photo together with those of another.

use bytes::Bytes;
use kinfolio_metadata::{Adjustments, FileHash};
use kinfolio_pixels::alignment::{Alignment, align};
use kinfolio_pixels::preview;

use super::{PreviewSize, PreviewStore};

impl PreviewStore {
    /// How the picture of a later file lies in that of an earlier one. `None` if a preview is missing on this device,
    /// or has too few details to tell. It blocks.
    pub fn align(&self, earlier: &FileHash, later: &FileHash) -> Option<Alignment> {
        let preview = |id| self.get(id, PreviewSize::Large).ok()?;
        align(&preview(earlier)?, &preview(later)?)
    }
}

impl PreviewSize {
    /// A preview of this size after some quarter turns clockwise. `None` if it cannot be decoded. It blocks.
    pub fn turned(self, preview: &[u8], turns: u8) -> Option<Bytes> {
        let adjustments = Adjustments::default().turned(turns);
        Some(
            preview::adjusted(preview, adjustments, self.px())
                .ok()?
                .into(),
        )
    }
}
