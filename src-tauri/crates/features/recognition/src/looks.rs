//! What Tidy up and highlights learn from findings: which photos have faces, and which are documents or screenshots.

use std::collections::BTreeMap;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_vision::{Job, ModelId};

use crate::Recognizer;
use crate::search::records;
use crate::store::Found;

/// The kinds of picture that people do not regard as photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// A printed page or a receipt.
    Document,
    /// A screenshot.
    Screenshot,
}

impl Recognizer {
    /// The pictures that look like a document or a screenshot. It blocks.
    ///
    /// # Errors
    /// The findings cannot be read.
    pub fn looks(&self) -> Result<BTreeMap<FileHash, Look>> {
        let contents = self.state.store.contents()?;
        let faces = contents.current(Job::Faces).map(|(_, results)| results);
        let has_faces = |photo| {
            faces
                .and_then(|all| all.get(&photo))
                .is_some_and(|entry| !entry.found.faces.is_empty())
        };
        let look = |(photo, found)| Some((photo, look_of(found)?));
        Ok(records(contents.of(Job::Scenes, ModelId::built_in()))
            .filter_map(look)
            .filter(|(photo, _)| !has_faces(*photo))
            .collect())
    }

    /// For each of these photos: whether it has a face, and whether it looks like a document or a screenshot. It
    /// blocks.
    ///
    /// # Errors
    /// The findings cannot be read.
    pub fn subjects(&self, photos: &[FileHash]) -> Result<Vec<(bool, Option<Look>)>> {
        let contents = self.state.store.contents()?;
        let faces = contents.current(Job::Faces).map(|(_, results)| results);
        let scenes = contents.of(Job::Scenes, ModelId::built_in());
        let subject = |photo: &FileHash| {
            let has_faces = faces
                .and_then(|all| all.get(photo))
                .is_some_and(|entry| !entry.found.faces.is_empty());
            let look = scenes.and_then(|all| look_of(&all.get(photo)?.found));
            (has_faces, look.filter(|_| !has_faces))
        };
        Ok(photos.iter().map(subject).collect())
    }
}

/// Whether the model for descriptions has named a screenshot or a document. The callers ignore that for a photo with a
/// face.
fn look_of(found: &Found) -> Option<Look> {
    let shows = |thing: &str| found.things.iter().any(|id| id == thing);
    shows("screenshot")
        .then_some(Look::Screenshot)
        .or(shows("document").then_some(Look::Document))
}
