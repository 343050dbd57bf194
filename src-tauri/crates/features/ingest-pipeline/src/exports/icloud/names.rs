//! Finds the files that a name in one of iCloud's lists can mean. If two photos are called `a.jpg`, Apple lists both
//! under that name, and calls the second file `a-1.jpg`. So a name can mean a file with exactly that name, or with a
//! number added.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use crate::paths::folded_name;

/// An index of files by name. Keys and arguments are normalised names, as `folded_name` returns them.
#[derive(Default)]
pub(super) struct Names<'a> {
    /// The files by their own names.
    exact: HashMap<String, Vec<&'a Path>>,
    /// The files that have a number, by their names without it, in the order of the numbers.
    numbered: HashMap<String, Vec<(u32, &'a Path)>>,
}

impl<'a> Names<'a> {
    pub(super) fn of(paths: impl Iterator<Item = &'a Path>) -> Self {
        let mut names = Self::default();
        for path in paths {
            let name = folded_name(path);
            if let Some((plain, number)) = without_number(&name) {
                names
                    .numbered
                    .entry(plain)
                    .or_default()
                    .push((number, path));
            }
            names.exact.entry(name).or_default().push(path);
        }
        names.numbered.values_mut().for_each(|files| files.sort());
        names
    }

    /// Whether a row with this name may be about one of the files.
    pub(super) fn may_mean(&self, name: &str) -> bool {
        self.exact.contains_key(name) || self.numbered.contains_key(name)
    }

    /// The files that have this name.
    pub(super) fn exact(&self, name: &str) -> &[&'a Path] {
        self.exact.get(name).map_or(&[], Vec::as_slice)
    }

    /// The files that have this name with a number added, in the order of the numbers.
    pub(super) fn numbered(&self, name: &str) -> impl Iterator<Item = &'a Path> {
        let files = self.numbered.get(name).into_iter().flatten();
        files.map(|(_, path)| *path)
    }
}

/// Splits `a-2.jpg` into `a.jpg` and 2. It also accepts `a(2).jpg`, `a (2).jpg` and `a 2.jpg`, which programs write
/// when they unpack an archive. Returns `None` for a name without a number.
fn without_number(name: &str) -> Option<(String, u32)> {
    let (stem, extension) = name.rsplit_once('.')?;
    let (stem, number) = match stem.strip_suffix(')') {
        Some(open) => open.rsplit_once('(')?,
        None => stem.rsplit_once(['-', ' '])?,
    };
    Some((
        format!("{}.{extension}", stem.trim_end()),
        number.parse().ok()?,
    ))
}

/// The name without its extension, which the photo and the video of a Live Photo share.
pub(super) fn stem(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

/// A key that sorts `list.csv` before `list-2.csv`, and `list-2.csv` before `list-10.csv`. It consists of the path
/// without the number, and the number, which is 0 if there is none.
pub(super) fn sort_key(path: &Path) -> (PathBuf, u32) {
    let name = folded_name(path);
    let (plain, number) = without_number(&name).unwrap_or((name, 0));
    (path.with_file_name(plain), number)
}
