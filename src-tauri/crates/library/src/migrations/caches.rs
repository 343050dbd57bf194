//! Deletes the files of earlier versions that only saved work, and that today's version cannot use. This step comes
//! first, because it makes room for the others.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::AppendLog;
use kinfolio_core::folder::layout::Layout;

use super::old_files;

pub(super) fn delete(layout: &Layout) -> Result<()> {
    // These converted videos have pale colours if they are HDR.
    let videos = layout.root().join("thumbs/videos");
    ignore_missing(files::remove_dir_all(&videos)).doing("remove", &videos)?;

    // The journal of 0.2 has no checksums. Its photos are read again.
    let journal = layout.reread();
    if fs::read(&journal).is_ok_and(|bytes| !AppendLog::begins_intact(&bytes)) {
        files::remove_file(&journal).doing("remove", &journal)?;
    }

    // The map tiles of 0.4 do not say when they were fetched.
    let folders = old_files::entries(&layout.streets().join("fetched"))?;
    for folder in folders.iter().filter(|path| path.is_dir()) {
        for tile in old_files::entries(folder)? {
            if !has_header(&tile) {
                files::remove_file(&tile).doing("remove", &tile)?;
            }
        }
    }
    Ok(())
}

/// The header of a cached tile begins with a zero, which no tile does.
fn has_header(tile: &Path) -> bool {
    let mut first = [1];
    let read = File::open(tile).and_then(|mut file| file.read_exact(&mut first));
    read.is_ok() && first == [0]
}
