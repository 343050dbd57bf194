//! The part of `bench/parts/descriptions.py` that knows the file of findings.
//!
//! - `findings_bench FILE`: prints each record's photo, job and embedding, as a line of JSON.
//! - `findings_bench FILE NEW`: gives each photo id on stdin the findings of one of the file's photos, in a new file.

use std::collections::BTreeMap;
use std::error::Error;
use std::io::{self, Write};
use std::path::PathBuf;

use kinfolio_catalog::FileHash;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_vision::{Findings, Job, ModelId};

/// What follows the photo in a `Record` of `store.rs`.
type Rest = (Job, ModelId, u8, u32, (i64, [u8; 16]), Findings);

fn main() -> Result<(), Box<dyn Error>> {
    let mut paths = std::env::args_os().skip(1).map(PathBuf::from);
    let mut photos = BTreeMap::<FileHash, Vec<Rest>>::new();
    AppendLog::read(&paths.next().ok_or("give a file of findings")?, |bytes| {
        if let Ok((photo, rest)) = postcard::from_bytes(bytes) {
            photos.entry(photo).or_default().push(rest);
        }
    })?;
    let Some(new) = paths.next() else {
        for (photo, records) in &photos {
            for (job, .., findings) in records {
                let line = serde_json::json!([photo.to_string(), job.name(), findings.embedding]);
                writeln!(io::stdout(), "{line}")?;
            }
        }
        return Ok(());
    };
    let mut records = Vec::new();
    for (id, rests) in io::stdin().lines().zip(photos.values().cycle()) {
        let id: FileHash = id?.parse()?;
        for rest in rests {
            records.push(postcard::to_stdvec(&(id, rest))?);
        }
    }
    Ok(AppendLog::open(new, |_| (), || Ok(()))?.append(records)?)
}
