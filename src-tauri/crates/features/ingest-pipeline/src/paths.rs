//! What the readers of sidecars and of exports both ask about a path: its name, its place in a Takeout, and its
//! content.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use kinfolio_formats::takeout::names;

/// The file name of a path, normalised for comparison: in lower case and in one Unicode normal form.
pub(crate) fn folded_name(path: &Path) -> String {
    names::folded(&path.file_name().unwrap_or_default().to_string_lossy())
}

pub(crate) fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension()
        .is_some_and(|actual| actual.eq_ignore_ascii_case(extension))
}

/// The normalised path below the innermost `Takeout` folder. Returns `None` outside of a Takeout.
pub(crate) fn below_takeout(folder: &Path) -> Option<String> {
    let components = folder
        .iter()
        .map(|component| names::folded(&component.to_string_lossy()));
    let components: Vec<_> = components.collect();
    let top = components
        .iter()
        .rposition(|component| is_takeout(component))?;
    Some(components[top + 1..].join("/"))
}

/// Whether this is the topmost folder of an unpacked archive. A second one is named `Takeout 2` or `Takeout (1)` if it
/// is unpacked in the same place.
pub(crate) fn is_takeout(folder: &str) -> bool {
    folder.strip_prefix("takeout").is_some_and(|rest| {
        rest.chars()
            .all(|c| " -_()".contains(c) || c.is_ascii_digit())
    })
}

/// Reads an ordinary file of at most `limit` bytes. The error is a reason for people.
pub(crate) fn read_bounded(path: &Path, limit: u64) -> Result<Vec<u8>, String> {
    let read = || -> io::Result<Option<Vec<u8>>> {
        // Reading a named pipe would never end.
        if !fs::metadata(path)?.is_file() {
            return Ok(None);
        }
        let mut bytes = Vec::new();
        File::open(path)?.take(limit + 1).read_to_end(&mut bytes)?;
        Ok(Some(bytes))
    };
    match read() {
        Ok(Some(bytes)) if bytes.len() as u64 > limit => {
            Err(format!("it is too large (the limit is {} MB)", limit >> 20))
        }
        Ok(Some(bytes)) => Ok(bytes),
        Ok(None) => Err("it is not a file".to_owned()),
        Err(error) => Err(format!("it cannot be read ({error})")),
    }
}
