//! Notes what is at the paths of admitted files, so that their changes can be followed.

use kinfolio_catalog::{FileHash, version};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{PathKey, key_of};
use kinfolio_ingest_pipeline::SourceFile;

use super::Admission;
use crate::sources::{Source, sidecar_mark, values_mark};
use crate::{damaged_files, sidecars, versions};

impl Admission {
    /// Returns the key of the file's path, and what was there before. The values of two sidecars are merged.
    pub(super) fn note_source(
        &mut self,
        id: FileHash,
        file: &mut SourceFile,
    ) -> Result<(PathKey, Option<Source>)> {
        let key = key_of(&file.path);
        let last = self.ingest.state.sources.at(self.ingest.layout(), &key)?;
        damaged_files::forget(&self.ingest, &file.path);
        if file.values.is_some() {
            self.merge_sidecars(id, key, file)?;
        }
        let values = file.values.clone().map(version::checked);
        let now = Source {
            id,
            sidecar: sidecar_mark(file.sidecars.iter().map(|one| one.state)),
            values: values.as_ref().map_or(0, values_mark),
        };
        if last != Some(now) {
            self.sources.push((file.path.clone(), now));
        }
        Ok((key, last))
    }

    fn merge_sidecars(&mut self, id: FileHash, key: PathKey, file: &mut SourceFile) -> Result<()> {
        let ingest = &self.ingest;
        let said = ingest.state.sidecars.at(ingest.layout(), &key)?;
        if said.is_empty() && file.sidecars.len() < 2 {
            return Ok(());
        }
        let earlier = versions::at_path(ingest, &key)?.first().copied();
        let photo = ingest.projection().view().photo(&earlier.unwrap_or(id))?;
        if let Some(known) = photo.and_then(|photo| photo.metadata.contents) {
            file.values = Some(sidecars::merged(known.values, file, &said));
        }
        let now = sidecars::updated(said.clone(), file);
        self.sidecars.extend((now != said).then_some((key, now)));
        Ok(())
    }
}
