//! Finds the photos and JSON files of a Google Takeout that earlier imports have added, so that its archives can be
//! imported in any order.
//!
//! A Takeout is split into several archives, and a photo's JSON with its date and caption can be in another archive
//! than the photo. The pipeline does not know the library, so it asks this module through [`EarlierTakeoutParts`].
//!
//! If the archives are imported one by one, an album misses the photos that were already in the library. It also misses
//! the photos of other archives if its own archive has some. A photo from the trash of Google Photos is left out only
//! if its JSON is imported together with it.

use std::sync::OnceLock;

use kinfolio_catalog::{FileHash, PhotoFile, Precision, View, WallTime};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::projection::Projection;
use kinfolio_core::reading::file_names::{named, phrase};
use kinfolio_core::reading::query::SEARCH_LIMIT_MAX;
use kinfolio_ingest_pipeline::late_json::{
    DescribedPhoto, EarlierJsons, LateJson, folder_name, is_edited_copy,
};
use kinfolio_ingest_pipeline::pipeline::{EarlierJson, EarlierTakeoutParts};
use kinfolio_search::{Query, Sort};

use crate::{Ingest, Origin};

/// The most photos with a similar name among which edited versions are looked for.
const SIMILAR_MAX: usize = 200;

/// The library as one import sees it. Photos that the import's origin may not change are left out, so that the receipt
/// does not reveal their names.
pub(crate) struct TakeoutParts {
    ingest: Ingest,
    origin: Origin,
    /// The JSON files in the library. They are listed when they are first needed.
    jsons: OnceLock<EarlierJsons>,
}

impl EarlierTakeoutParts for TakeoutParts {
    fn photos(&self, json: &LateJson) -> Vec<DescribedPhoto> {
        let view = self.ingest.projection().view();
        let Some(photo) = json
            .names
            .iter()
            .find_map(|name| self.described(&view, name, json))
        else {
            return Vec::new();
        };
        let mut copies = self.edited_copies(&view, &photo).unwrap_or_default();
        copies.retain(|copy| self.may_change(&view, copy));
        [photo].into_iter().chain(copies).map(described).collect()
    }

    fn json(&self, folder: &str, photo: &str) -> Option<EarlierJson> {
        let id = self.jsons().find(folder, photo)?;
        // If the catalogue cannot be read, hidden is the safe answer.
        let is_hidden = self
            .ingest
            .projection()
            .view()
            .is_hidden(&id)
            .unwrap_or(true);
        Some(EarlierJson { id, is_hidden })
    }

    fn in_folder(&self, folder: &str) -> Vec<DescribedPhoto> {
        let name = folder_name(folder);
        let mut photos = Vec::new();
        let words = name.replace(['"', '“', '”', '„', '\\'], " ");
        let view = self.ingest.projection().view();
        let listed = self.for_each(&format!("folder:\"{words}\" -type:file"), |photo| {
            if folder_name(&photo.folder) == name && self.may_change(&view, &photo) {
                photos.push(described(photo));
            }
        });
        if let Err(error) = listed {
            tracing::warn!(%error, "photos of earlier imports are not added to their album");
        }
        photos
    }

    fn album_json(&self, folder: &str) -> Option<FileHash> {
        self.jsons().album(folder)
    }
}

/// Returns `files` together with their Takeout JSON files, which the library keeps if they came before their photos. A
/// JSON file has the name and position of its photo, so it has to be hidden with the photo.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn with_takeout_jsons(
    ingest: &Ingest,
    mut files: Vec<FileHash>,
) -> Result<Vec<FileHash>> {
    wait_for_index(ingest.projection()).await;
    let parts = TakeoutParts::new(ingest.clone(), Origin::Person);
    let read = move |view: &View| {
        for id in files.clone() {
            files.extend(
                view.photo(&id)?
                    .and_then(|photo| parts.jsons().find(&photo.folder, &photo.name)),
            );
        }
        files.sort_unstable();
        files.dedup();
        Ok(files)
    };
    ingest.read(read).await
}

/// Waits until the search index is built. Earlier parts are found by searches, which miss photos during a rebuild.
pub(crate) async fn wait_for_index(projection: &Projection) {
    if let Err(error) = projection.wait_for_initial_index().await {
        tracing::warn!(%error, "earlier parts of a Takeout may not be found");
    }
}

fn described(photo: PhotoFile) -> DescribedPhoto {
    DescribedPhoto {
        id: photo.id,
        name: photo.name,
        size: photo.size,
    }
}

impl TakeoutParts {
    pub(crate) fn new(ingest: Ingest, origin: Origin) -> Self {
        Self {
            ingest,
            origin,
            jsons: OnceLock::new(),
        }
    }

    fn may_change(&self, view: &View, photo: &PhotoFile) -> bool {
        self.origin.may_change(view, &photo.id).unwrap_or(false)
    }

    /// The photo with this `name` that `json` describes: the one with its capture time, or else the one in its folder.
    /// `None` if no photo fits, or several do.
    fn described(&self, view: &View, name: &str, json: &LateJson) -> Option<PhotoFile> {
        let mut photos = named(&self.ingest, view, name).ok()?;
        photos.retain(|photo| self.may_change(view, photo));
        let is_at_time = |photo: &PhotoFile| is_taken_at(photo.metadata.taken.at, json.taken_ms);
        let folder = folder_name(&json.folder);
        if photos.iter().any(is_at_time) {
            photos.retain(is_at_time);
        } else {
            photos.retain(|photo| !folder.is_empty() && folder_name(&photo.folder) == folder);
        }
        photos.pop().filter(|_| photos.is_empty())
    }

    /// The edited copies that Google Photos has put beside `original`, such as `IMG_1-edited.jpg`.
    fn edited_copies(&self, view: &View, original: &PhotoFile) -> Option<Vec<PhotoFile>> {
        let query = phrase(original.name.rsplit_once('.')?.0)?;
        let page =
            self.ingest
                .projection()
                .index
                .search(view, &query, Sort::Newest, None, SIMILAR_MAX);
        let mut photos = view.photos(&page.ok()?.ids).ok()?;
        let folder = folder_name(&original.folder);
        photos.retain(|photo| {
            folder_name(&photo.folder) == folder && is_edited_copy(&photo.name, &original.name)
        });
        Some(photos)
    }

    fn jsons(&self) -> &EarlierJsons {
        self.jsons.get_or_init(|| {
            let mut jsons = EarlierJsons::default();
            let view = self.ingest.projection().view();
            let listed = self.for_each("type:file", |file| {
                // An uploader's file must not describe the household's photos.
                if matches!(view.uploader(&file.id), Ok(None)) {
                    jsons.add(&file.folder, &file.name, file.id);
                }
            });
            if let Err(error) = listed {
                tracing::warn!(%error, "JSON files of earlier imports are not used");
            }
            jsons
        })
    }

    /// Calls `each` for every result of a search.
    fn for_each(&self, query: &str, mut each: impl FnMut(PhotoFile)) -> Result<()> {
        let view = self.ingest.projection().view();
        let query = Query::parse(query).map_err(LibraryError::BadQuery)?;
        let mut cursor: Option<String> = None;
        loop {
            let index = &self.ingest.projection().index;
            let limit = SEARCH_LIMIT_MAX as usize;
            let page = index.search(&view, &query, Sort::Newest, cursor.as_deref(), limit)?;
            view.photos(&page.ids)?.into_iter().for_each(&mut each);
            cursor = page.next;
            if cursor.is_none() {
                return Ok(());
            }
        }
    }
}

/// Whether a camera's `clock` can have shown this time at the instant `moment_ms`. If the clock's time zone is unknown,
/// any offset of whole quarter hours up to 14 hours fits.
fn is_taken_at(clock: WallTime, moment_ms: Option<i64>) -> bool {
    const QUARTER_MS: i64 = 15 * 60_000;
    const ZONE_MAX_MS: i64 = 14 * 3_600_000;
    let Some(moment_ms) = moment_ms.filter(|_| clock.precision == Precision::Time) else {
        return false;
    };
    // Google Photos counts whole seconds.
    let ahead_ms = clock.wall_ms - clock.wall_ms.rem_euclid(1_000) - moment_ms;
    match clock.offset_minutes {
        Some(offset) => ahead_ms == i64::from(offset) * 60_000,
        None => ahead_ms.abs() <= ZONE_MAX_MS && ahead_ms % QUARTER_MS == 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_is_recognised_on_clocks_of_all_time_zones() {
        let moment_ms = Some(1_564_610_400_000); // 2019-07-31T22:00:00Z
        for (clock, expect) in [
            ("2019-08-01T00:00:00+02:00", true),
            ("2019-08-01T00:00:00-00:00", true),
            ("2019-08-01T03:45:00.250-00:00", true),
            ("2019-08-01T00:00:00+03:00", false),
            ("2019-08-01T00:07:00-00:00", false),
            ("2019-08-02T00:00:00-00:00", false),
            ("2019-08-01", false),
        ] {
            assert_eq!(
                is_taken_at(clock.parse().unwrap(), moment_ms),
                expect,
                "{clock}"
            );
        }
        assert!(!is_taken_at(WallTime::default(), None));
    }
}
