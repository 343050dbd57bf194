//! Gives each file of an export, a ZIP or an updated folder a path that no other file has.
//!
//! Cameras repeat names, so a later `IMG_1.JPG` becomes `IMG_1 (2).JPG`. All files of one photo get the same number,
//! such as `IMG_1 (2).JPG` and `IMG_1 (2).DNG`, because other programs pair them by name. The exception is two files of
//! one photo that would have the same name, which get different numbers.

use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

/// The paths that have been assigned so far.
#[derive(Debug, Default)]
pub(crate) struct Names {
    /// Hashes of the paths, so that a million of them need little memory. If two paths have the
    /// same hash, a photo only gets a number that it does not need.
    taken: HashSet<u64>,
    /// For the hash of each path that was wanted again: a number below which all its numbered forms are taken.
    lowest: HashMap<u64, u32>,
}

impl Names {
    /// Chooses the lowest number with which all `files` of one photo get a usable path, and takes these paths.
    ///
    /// `path` builds the path of a file with a number, where 1 means no number. `inspect` checks a path that is not
    /// taken yet, for example on the disk, and returns `None` to refuse it. Its result is returned with the path.
    pub(crate) fn assign<F, T>(
        &mut self,
        files: &[F],
        path: impl Fn(&F, u32) -> PathBuf,
        mut inspect: impl FnMut(&F, &Path) -> Option<T>,
    ) -> Vec<(PathBuf, T)> {
        // Files of one photo can have the same name, such as the JPEG copies of a raw file and of its JPEG. These need
        // different numbers, so each adds the count of earlier files with its name.
        let unnumbered: Vec<u64> = files.iter().map(|file| hashed(&path(file, 1))).collect();
        let earlier_namesakes = |index: usize| {
            unnumbered[..index]
                .iter()
                .filter(|other| **other == unnumbered[index])
                .count() as u32
        };
        let mut number = match files.first() {
            Some(first) => self.lowest_free(|number| path(first, number)),
            None => 1,
        };
        loop {
            let mut chosen = HashSet::new();
            let paths = files.iter().enumerate().map(|(index, file)| {
                let path = path(file, number + earlier_namesakes(index));
                let is_free = !self.taken.contains(&hashed(&path)) && chosen.insert(hashed(&path));
                let found = is_free.then(|| inspect(file, &path))??;
                Some((path, found))
            });
            if let Some(paths) = paths.collect() {
                self.taken.extend(chosen);
                return paths;
            }
            number += 1;
        }
    }

    /// The lowest number whose path is not taken. It remembers where it has stopped, so that many equal names do not
    /// take quadratic time.
    fn lowest_free(&mut self, path: impl Fn(u32) -> PathBuf) -> u32 {
        let unnumbered = hashed(&path(1));
        if !self.taken.contains(&unnumbered) {
            return 1;
        }
        let number = self.lowest.entry(unnumbered).or_insert(2);
        while self.taken.contains(&hashed(&path(*number))) {
            *number += 1;
        }
        *number
    }

    /// Marks a path as taken. Returns whether it was free.
    pub(crate) fn take(&mut self, path: &Path) -> bool {
        self.taken.insert(hashed(path))
    }
}

/// The hash of a path, ignoring case as some file systems do.
fn hashed(path: &Path) -> u64 {
    let mut hasher = DefaultHasher::new();
    path.to_string_lossy().to_lowercase().hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    #[test]
    fn ten_times_as_many_equal_names_take_ten_times_the_steps() {
        let steps = |count: u32| {
            let steps = Cell::new(0);
            let path = |(): &(), number| {
                steps.set(steps.get() + 1);
                PathBuf::from(format!("image {number}.jpg"))
            };
            let mut names = Names::default();
            for number in 1..=count {
                let assigned = names.assign(&[()], path, |(), _| Some(()));
                assert_eq!(assigned[0].0, Path::new(&format!("image {number}.jpg")));
            }
            steps.get()
        };
        assert!(steps(1000) <= 11 * steps(100));
    }
}
