//! Merges the values of a photo that has two sidecars, because two programs name theirs differently.
//!
//! Each program writes only its own sidecar, so the other one has outdated values. A value therefore follows the
//! sidecar in which it has changed. That needs what each said before, which stays on this device.

use std::collections::{BTreeMap, HashMap};

use kinfolio_catalog::{FileValues, version};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::stores::in_place::PathKey;
use kinfolio_ingest_pipeline::{SourceFile, SourceSidecar};
use parking_lot::Mutex;

/// What a file said together with each of its sidecars, by their names.
pub(crate) type Said = BTreeMap<String, FileValues>;

/// That for each file with two sidecars. It is read when it is first needed.
#[derive(Default)]
pub(crate) struct Sidecars(Mutex<Option<(HashMap<PathKey, Said>, AppendLog)>>);

impl Sidecars {
    pub(crate) fn at(&self, layout: &Layout, path: &PathKey) -> Result<Said> {
        self.with_list(layout, |all, _| {
            Ok(all.get(path).cloned().unwrap_or_default())
        })
    }

    /// Notes durably what the sidecars of some files say. It blocks.
    pub(crate) fn note(&self, layout: &Layout, files: Vec<(PathKey, Said)>) -> Result<()> {
        if files.is_empty() {
            return Ok(());
        }
        self.with_list(layout, |all, log| {
            log.append(files.iter().map(|(key, said)| encode(key, said)))?;
            all.extend(files);
            Ok(())
        })
    }

    fn with_list<T>(
        &self,
        layout: &Layout,
        work: impl FnOnce(&mut HashMap<PathKey, Said>, &mut AppendLog) -> Result<T>,
    ) -> Result<T> {
        let mut list = self.0.lock();
        let read = list.take().map_or_else(|| read(layout), Ok)?;
        let (all, log) = list.insert(read);
        work(all, log)
    }
}

/// Reads the log, and shortens it if most of it is outdated.
fn read(layout: &Layout) -> Result<(HashMap<PathKey, Said>, AppendLog)> {
    let mut records = Vec::new();
    let take = |record: &[u8]| records.extend(serde_json::from_slice::<(PathKey, Said)>(record));
    let mut log = AppendLog::open(layout.sidecars(), take, || Ok(()))?;
    let count = records.len();
    let all = HashMap::from_iter(records);
    if count > 2 * all.len()
        && let Err(error) = log.replace(all.iter().map(|(key, said)| encode(key, said)))
    {
        tracing::warn!(%error, "the list of sidecars stays longer than it has to be");
    }
    Ok((all, log))
}

fn encode(key: &PathKey, said: &Said) -> Vec<u8> {
    serde_json::to_vec(&(key, said)).unwrap_or_default()
}

/// Applies to the `known` values of a photo what has changed in each sidecar since it `said` something else.
pub(crate) fn merged(mut known: FileValues, file: &SourceFile, said: &Said) -> FileValues {
    let mut sidecars = Vec::from_iter(&file.sidecars);
    sidecars.sort_by_key(|sidecar| sidecar.state.modified_ns);
    for sidecar in sidecars {
        let Some(now) = &sidecar.values else { continue };
        let rating = known.rating;
        match said.get(&name(sidecar)) {
            Some(before) => known.follow(before, now),
            None => {
                known.follow(
                    &file.own_values.clone().unwrap_or_default().kept_in(now),
                    now,
                );
                // darktable gives one star to each photo that it opens.
                known.rating = known.rating.max(rating);
            }
        }
    }
    version::checked(FileValues {
        has_sidecar: true,
        ..known
    })
}

/// What the sidecars say now. One that is gone or half written has removed nothing.
pub(crate) fn updated(mut said: Said, file: &SourceFile) -> Said {
    let sidecars = file.sidecars.iter();
    said.extend(sidecars.filter_map(|sidecar| Some((name(sidecar), sidecar.values.clone()?))));
    said
}

fn name(sidecar: &SourceSidecar) -> String {
    sidecar
        .path
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}
