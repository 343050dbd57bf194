//! Merges the values of a photo that has two XMP sidecars, such as darktable's `a.jpg.xmp` and Lightroom's `a.xmp`.
//!
//! Each program writes only its own sidecar, so the other sidecar has outdated values. If one sidecar always won, a
//! rating that somebody gives in the other program would be ignored. So each value follows the sidecar in which it has
//! changed. To see that, the file's row keeps what each sidecar said before. Admission uses this module in
//! `admission/paths.rs`.

use kinfolio_catalog::{FileValues, version};
use kinfolio_folders::SidecarValues;
use kinfolio_ingest_pipeline::{SourceFile, SourceSidecar};
use sha2::{Digest, Sha256};

/// A number that changes with the values in a file and its sidecar. It is 0 without a sidecar, and only then. The
/// capture time counts as the camera's clock showed it, so the time zone makes no difference.
pub(crate) fn values_fingerprint(values: &FileValues) -> u64 {
    if !values.has_sidecar {
        return 0;
    }
    let texts = (&values.tags, &values.people, &values.caption, &values.title);
    let taken = values.taken.map(|at| at.wall_ms);
    let position = values.position.map(|at| (at.lat, at.lon));
    let all = (texts, values.rating, values.favorite, taken, position);
    let hash = Sha256::digest(format!("{all:?}"));
    u64::from_le_bytes(std::array::from_fn(|at| hash[at])).max(1)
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
