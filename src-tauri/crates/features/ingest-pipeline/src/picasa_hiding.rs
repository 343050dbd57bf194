//! Finds the photos that Picasa has hidden, in a folder on a disk and among the files that are dropped on a browser.

use std::path::Path;

use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_formats::messages::HIDDEN_IN_DOUBT;
use kinfolio_formats::picasa::{FILES, Hiding};
use kinfolio_metadata::ORIGINALS_FOLDERS;

use crate::exports::ExportInfo;
use crate::paths::{folded_name, read_bounded};

/// What Picasa's files say about hiding the files of one folder.
#[derive(Debug, Default)]
pub(crate) struct PicasaHiding {
    hiding: Hiding,
    /// Whether one of Picasa's files cannot be read, so that any photo may be hidden.
    is_in_doubt: bool,
}

impl PicasaHiding {
    /// Reads the marks for `folder`. `read` returns the content of a file, or `None` if there is no such file.
    pub(crate) fn of(
        folder: &Path,
        read: impl Fn(&Path) -> Option<Result<Vec<u8>, String>>,
    ) -> Self {
        // The unedited original of a hidden photo is in a subfolder, and has the photo's name.
        // Picasa 2 called that folder `Originals`.
        let name = folded_name(folder);
        let has_originals = name == "originals" || ORIGINALS_FOLDERS.contains(&name.as_str());
        let above = folder.parent().filter(|_| has_originals);
        let folders = [folder].into_iter().chain(above);
        let files = folders.flat_map(|folder| FILES.map(|name| folder.join(name)));
        let mut marks = Self::default();
        for content in files.filter_map(|path| read(&path)) {
            match content {
                Ok(bytes) => marks.hiding.add(&bytes),
                Err(_) => marks.is_in_doubt = true,
            }
        }
        marks
    }

    /// Reads the marks for a folder on a disk.
    pub(crate) fn on_disk(folder: &Path) -> Self {
        Self::of(folder, |path| {
            path.is_file()
                .then(|| read_bounded(path, SIDECAR_BYTES_MAX as u64))
        })
    }

    /// The details that hide a file of the folder, or `None` if it is shown.
    pub(crate) fn about(&self, file: &Path) -> Option<ExportInfo> {
        let mut info = ExportInfo::default();
        info.entry.hidden = self.hiding.hides(&file.file_name()?.to_string_lossy());
        if self.is_in_doubt {
            info.hide_in_doubt(HIDDEN_IN_DOUBT);
        }
        info.entry.hidden.then_some(info)
    }
}
