//! Assigns paths to the files of an export or a ZIP, without collisions. The files of one photo get the same number.

use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

/// The paths that are used.
#[derive(Debug, Default)]
pub(crate) struct Names {
    /// Hashes of the paths, so that a million of them need little memory. If two paths have the
    /// same hash, a photo only gets a number that it does not need.
    taken: HashSet<u64>,
    /// For each path that came again, by its hash, a number below which all its numbers are taken.
    lowest: HashMap<u64, u32>,
}

impl Names {
    /// A path for each file of one photo, with what `look` has found there. `path` builds one with a number, and `look`
    /// refuses one with `None`.
    pub(crate) fn assign<F, T>(
        &mut self,
        files: &[F],
        path: impl Fn(&F, u32) -> PathBuf,
        mut look: impl FnMut(&F, &Path) -> Option<T>,
    ) -> Vec<(PathBuf, T)> {
        // Files of one photo can have one name, such as the JPEG copies of a raw file and of its JPEG.
        let plain: Vec<u64> = files.iter().map(|file| hashed(&path(file, 1))).collect();
        let earlier = |at: usize| {
            plain[..at]
                .iter()
                .filter(|other| **other == plain[at])
                .count() as u32
        };
        let mut number = match files.first() {
            Some(first) => self.lowest_free(|number| path(first, number)),
            None => 1,
        };
        loop {
            let mut own = HashSet::new();
            let places = files.iter().enumerate().map(|(at, file)| {
                let path = path(file, number + earlier(at));
                let is_free = !self.taken.contains(&hashed(&path)) && own.insert(hashed(&path));
                let found = is_free.then(|| look(file, &path))??;
                Some((path, found))
            });
            if let Some(places) = places.collect() {
                self.taken.extend(own);
                return places;
            }
            number += 1;
        }
    }

    /// Each taken number is passed only once, so that many equal names do not take quadratic time.
    fn lowest_free(&mut self, path: impl Fn(u32) -> PathBuf) -> u32 {
        let plain = hashed(&path(1));
        if !self.taken.contains(&plain) {
            return 1;
        }
        let number = self.lowest.entry(plain).or_insert(2);
        while self.taken.contains(&hashed(&path(*number))) {
            *number += 1;
        }
        *number
    }

    /// Takes a path. Returns whether it was free.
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
