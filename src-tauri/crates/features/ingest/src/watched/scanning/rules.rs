//! Tells the scanner what imports know about names, contents and photos.

use std::collections::HashSet;
use std::io;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_folders::Reason;
use kinfolio_folders::scanner::{Content, Obstacle, Rules};
use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_ingest_pipeline::other_libraries::is_apple_library;
use kinfolio_ingest_pipeline::pipeline::reason;
use kinfolio_ingest_pipeline::{arriving_lists, messages, xmp_sidecars};
use kinfolio_messages::Message;

use crate::Ingest;

pub(super) struct ImportRules<'a>(pub(super) &'a Ingest);

impl Rules for ImportRules<'_> {
    fn why_passed_over(&self, path: &Path, is_directory: bool) -> Option<Message> {
        if arriving::is_temporary(path) && !arriving_lists::is_about_folder(path)
            || is_directory && is_passed_over(path, true, Path::exists)
        {
            return Some(arriving::why_left_out(path));
        }
        let is_of_apple = is_directory && path.canonicalize().is_ok_and(|it| is_apple_library(&it));
        is_of_apple.then(|| messages::APPLE_LIBRARY.into())
    }

    fn explain(&self, path: &Path, obstacle: Obstacle<'_>) -> Message {
        match obstacle {
            // The file itself shows the exact reason, such as that it is empty.
            Obstacle::LeftOut(Reason::NoPhoto) => arriving::why_left_out(path),
            Obstacle::LeftOut(Reason::Purged) => messages::DELETED_HERE.into(),
            Obstacle::LeftOut(Reason::Describes) => messages::DESCRIBES.into(),
            Obstacle::LeftOut(Reason::Damaged) => messages::GONE_BAD.into(),
            Obstacle::Library => messages::OWN_COPY.into(),
            Obstacle::Loop(around) => messages::LINK_LOOP.with("path", escaped_path(around)),
            Obstacle::SameDirectory => messages::SAME_FOLDER.into(),
            Obstacle::Special => messages::SPECIAL.into(),
            Obstacle::OnlineOnly => messages::ONLINE_ONLY.into(),
            Obstacle::Incomplete => messages::END_MISSING.into(),
            Obstacle::Unreadable(error) => reason(error),
        }
    }

    fn sidecars(&self, directory: &Path) -> Vec<(PathBuf, Vec<PathBuf>)> {
        xmp_sidecars(directory)
    }

    fn waiting_directories(
        &self,
        files: &mut dyn Iterator<Item = (&Path, bool)>,
    ) -> HashSet<PathBuf> {
        arriving_lists::unfinished_folders(files)
    }

    fn is_list(&self, path: &Path) -> bool {
        arriving_lists::is_list(path)
    }

    fn inspect(&self, path: &Path) -> io::Result<Content> {
        Ok(match arriving::inspect_content(path, path)? {
            Arrival::Complete => Content::Photo,
            Arrival::Incomplete => Content::Incomplete,
            Arrival::Other => Content::Other,
        })
    }

    // If the catalogue fails here, the file is imported, which reports the error.
    fn added_ms(&self, id: &FileHash) -> Option<i64> {
        let view = self.0.projection().view();
        let photo = view.photo(id).ok()??;
        let copies = view.copies_in_household(id).ok()?;
        let is_nowhere = copies.devices.is_empty() && copies.in_place.is_empty();
        let is_lost = is_nowhere && !photo.purged && !copies.is_needless();
        (!is_lost).then(|| photo.added_ms.unwrap_or(i64::MIN))
    }
}

/// The reason to store for a file that an import has left out.
pub(super) fn reason_of(message: &Message) -> Reason {
    let reasons = [
        (messages::DELETED_HERE, Reason::Purged),
        (messages::DESCRIBES, Reason::Describes),
        (messages::GONE_BAD, Reason::Damaged),
    ];
    let found = reasons.into_iter().find(|(text, _)| message.is(*text));
    found.map_or(Reason::NoPhoto, |(_, reason)| reason)
}
