//! Merges the values of a photo that has two XMP sidecars, such as darktable's `a.jpg.xmp` and Lightroom's `a.xmp`.
//!
//! Each program writes only its own sidecar, so the other sidecar has outdated values. If one sidecar always won, a
//! rating that somebody gives in the other program would be ignored. So each value follows the sidecar in which it has
//! changed. To see that, this module keeps what each sidecar said before, in a log on this device. Admission uses it in
//! `admission/paths.rs`.

use std::collections::{BTreeMap, HashMap};

use kinfolio_catalog::{FileValues, version};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::stores::in_place::PathKey;
use kinfolio_ingest_pipeline::{SourceFile, SourceSidecar};
use parking_lot::Mutex;

/// For each sidecar of a file, by the sidecar's name: the values of the file together with that sidecar alone.
pub(crate) type SidecarValues = BTreeMap<String, FileValues>;

/// The last known [`SidecarValues`] of each file with two sidecars. The log is read when it is first needed.
#[derive(Default)]
pub(crate) struct Sidecars(Mutex<Option<(HashMap<PathKey, SidecarValues>, AppendLog)>>);

impl Sidecars {
    /// The last known values for the file at `path`. Empty if it never had two sidecars.
    pub(crate) fn at(&self, layout: &Layout, path: &PathKey) -> Result<SidecarValues> {
        self.with_list(layout, |all, _| {
            Ok(all.get(path).cloned().unwrap_or_default())
        })
    }

    /// Notes durably what the sidecars of some files say. It blocks.
    pub(crate) fn note(&self, layout: &Layout, files: Vec<(PathKey, SidecarValues)>) -> Result<()> {
        if files.is_empty() {
            return Ok(());
        }
        self.with_list(layout, |all, log| {
            log.append(files.iter().map(|(key, recorded)| encode(key, recorded)))?;
            all.extend(files);
            Ok(())
        })
    }

    fn with_list<T>(
        &self,
        layout: &Layout,
        work: impl FnOnce(&mut HashMap<PathKey, SidecarValues>, &mut AppendLog) -> Result<T>,
    ) -> Result<T> {
        let mut list = self.0.lock();
        let read = list.take().map_or_else(|| read(layout), Ok)?;
        let (all, log) = list.insert(read);
        work(all, log)
    }
}

/// Reads the log, and shortens it if most of it is outdated.
fn read(layout: &Layout) -> Result<(HashMap<PathKey, SidecarValues>, AppendLog)> {
    let mut records = Vec::new();
    let take =
        |record: &[u8]| records.extend(serde_json::from_slice::<(PathKey, SidecarValues)>(record));
    let mut log = AppendLog::open(layout.sidecars(), take, || Ok(()))?;
    let count = records.len();
    let all = HashMap::from_iter(records);
    if count > 2 * all.len()
        && let Err(error) = log.replace(all.iter().map(|(key, recorded)| encode(key, recorded)))
    {
        tracing::warn!(%error, "the list of sidecars stays longer than it has to be");
    }
    Ok((all, log))
}

fn encode(key: &PathKey, recorded: &SidecarValues) -> Vec<u8> {
    serde_json::to_vec(&(key, recorded)).unwrap_or_default()
}

/// Applies to the `known` values of a photo what has changed in each sidecar since its `recorded` values.
pub(crate) fn merged(
    mut known: FileValues,
    file: &SourceFile,
    recorded: &SidecarValues,
) -> FileValues {
    let mut sidecars = Vec::from_iter(&file.sidecars);
    // The newest sidecar comes last, so it wins if both have changed the same value.
    sidecars.sort_by_key(|sidecar| sidecar.state.modified_ns);
    for sidecar in sidecars {
        let Some(now) = &sidecar.values else { continue };
        let rating = known.rating;
        match recorded.get(&name(sidecar)) {
            Some(before) => known.follow(before, now),
            None => {
                // A sidecar that is seen for the first time is compared with the file itself. It removes nothing,
                // because it may never have had the values that it lacks.
                known.follow(
                    &file.own_values.clone().unwrap_or_default().kept_in(now),
                    now,
                );
                // It does not lower the rating either, because darktable gives one star to each photo that it opens.
                known.rating = known.rating.max(rating);
            }
        }
    }
    version::checked(FileValues {
        has_sidecar: true,
        ..known
    })
}

/// The `recorded` values, updated with what the sidecars say now. A sidecar that is gone or half written keeps its
/// entry.
pub(crate) fn updated(mut recorded: SidecarValues, file: &SourceFile) -> SidecarValues {
    let sidecars = file.sidecars.iter();
    recorded.extend(sidecars.filter_map(|sidecar| Some((name(sidecar), sidecar.values.clone()?))));
    recorded
}

fn name(sidecar: &SourceSidecar) -> String {
    sidecar
        .path
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}
