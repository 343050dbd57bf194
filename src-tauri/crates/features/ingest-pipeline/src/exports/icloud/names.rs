//! The files of an export by the names under which its lists have them. Apple lists two photos as `a.jpg`, and calls
//! the second file `a-1.jpg`.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use crate::exports::name;

/// Some files. All names are in lower case.
#[derive(Default)]
pub(super) struct Names<'a> {
    /// By their own names.
    exact: HashMap<String, Vec<&'a Path>>,
    /// By their names without a number, in the order of the numbers.
    numbered: HashMap<String, Vec<(u32, &'a Path)>>,
}

impl<'a> Names<'a> {
    pub(super) fn of(paths: impl Iterator<Item = &'a Path>) -> Self {
        let mut names = Self::default();
        for path in paths {
            let name = name(path);
            if let Some((plain, number)) = without_number(&name) {
                names
                    .numbered
                    .entry(plain)
                    .or_default()
                    .push((number, path));
            }
            names.exact.entry(name).or_default().push(path);
        }
        names.numbered.values_mut().for_each(|all| all.sort());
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

    /// The files that have it with a number.
    pub(super) fn numbered(&self, name: &str) -> impl Iterator<Item = &'a Path> {
        let all = self.numbered.get(name).into_iter().flatten();
        all.map(|(_, path)| *path)
    }
}

/// `a.jpg` and 2 for `a-2.jpg`, and for `a(2).jpg`, `a (2).jpg` and `a 2.jpg`, as programs that unpack write them.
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

/// What all files of one photo share, such as the two of a Live Photo.
pub(super) fn stem(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}

/// A key that sorts `list.csv` before `list-2.csv`, and that before `list-10.csv`.
pub(super) fn in_order(path: &Path) -> (PathBuf, u32) {
    let name = name(path);
    let (plain, number) = without_number(&name).unwrap_or((name, 0));
    (path.with_file_name(plain), number)
}
