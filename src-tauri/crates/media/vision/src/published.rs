//! The files of the models that Kinfolio knows, and where their publishers offer them. `published.tsv` lists them, and
//! `scripts/models` reads that table too.

use std::fs::File;
use std::io::{self, BufRead};
use std::path::Path;
use std::sync::LazyLock;

use ring::digest::{Context, SHA256};

use crate::Job;

/// The folder of the built-in model for [`Job::Scenes`]. The job's own folder is for a model that people add.
pub(crate) const BUILT_IN_SCENES: &str = "siglip2";

/// One file of a model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Published {
    /// The job that needs it.
    pub job: Job,
    /// Its path in a folder of models.
    pub path: &'static str,
    /// Its size.
    pub bytes: u64,
    /// Its hash.
    pub sha256: [u8; 32],
    /// Where it can be downloaded. `None` for a file that only Kinfolio's packages have.
    pub address: Option<&'static str>,
}

impl Published {
    /// Whether a file has its size.
    ///
    /// # Errors
    /// There is no such file.
    pub fn has_size_of(&self, path: &Path) -> io::Result<bool> {
        Ok(path.metadata()?.len() == self.bytes)
    }

    /// Whether a file has its hash.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn has_hash_of(&self, path: &Path) -> io::Result<bool> {
        let mut file = io::BufReader::with_capacity(1 << 18, File::open(path)?);
        // `ring` is twice as fast as `sha2` on processors without instructions for SHA.
        let mut hash = Context::new(&SHA256);
        while !file.fill_buf()?.is_empty() {
            hash.update(file.buffer());
            file.consume(file.buffer().len());
        }
        Ok(hash.finish().as_ref() == self.sha256)
    }
}

const ROWS: &str = include_str!("published.tsv");

static TABLE: LazyLock<Vec<Published>> =
    LazyLock::new(|| ROWS.lines().skip(1).filter_map(row).collect());

/// All files.
pub fn all() -> &'static [Published] {
    &TABLE
}

/// The files of one job.
pub fn of(job: Job) -> impl Iterator<Item = &'static Published> + Clone {
    all().iter().filter(move |file| file.job == job)
}

fn row(line: &'static str) -> Option<Published> {
    let [path, bytes, sha256, address] = line.split('\t').collect::<Vec<_>>().try_into().ok()?;
    let job = match path.split_once('/')?.0 {
        BUILT_IN_SCENES => Job::Scenes,
        folder => Job::ALL.into_iter().find(|job| job.name() == folder)?,
    };
    Some(Published {
        job,
        path,
        bytes: bytes.parse().ok()?,
        sha256: hex::decode(sha256).ok()?.try_into().ok()?,
        address: Some(address).filter(|address| address.starts_with("https://")),
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_row_is_read() {
        assert_eq!(super::all().len(), super::ROWS.lines().count() - 1);
    }
}
