//! [`Stores`] gathers the files of photos on this device: originals, files in place, previews and converted videos.
//! What other devices and the backup hold is in [`crate::copies`].

pub mod claims;

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use kinfolio_folders::Folders;
use kinfolio_stores::{ConvertedVideos, OriginalStore, PreviewStore};

use claims::Claims;

/// The bytes of a file, piece by piece.
pub type ByteStream = BoxStream<'static, io::Result<Bytes>>;

/// The files of photos on this device.
pub struct Stores {
    /// The originals, including those in place.
    pub originals: OriginalStore,
    /// The family's own folders, and the originals that are read from them.
    pub folders: Arc<Folders>,
    /// The previews.
    pub previews: PreviewStore,
    /// The videos that were converted for browsers.
    pub converted_videos: ConvertedVideos,
    /// The originals that some task is working on.
    pub claims: Claims,
}
