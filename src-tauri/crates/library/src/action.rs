//! Writes what a person does as one action, after the gate has allowed all of it.

mod batches;

use bytes::Bytes;
use kinfolio_catalog::{EditContext, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::gate::{Cause, Gate, Share};
use kinfolio_core::writing::submit::{Done, undoable_context};

use crate::Library;

/// Edits that may be written. One undo reverts them all.
pub(crate) struct Action {
    parts: Vec<Vec<Bytes>>,
    cause: Cause,
    /// The number of files that change.
    files: u64,
}

impl Action {
    /// # Errors
    /// [`kinfolio_core::gate::ShowsMore`], or the catalogue cannot be read.
    pub(crate) async fn allowed(
        library: &Library,
        edits: Vec<LibraryEdit>,
        share: Share,
    ) -> Result<Self> {
        let files = |edit: &LibraryEdit| match edit {
            LibraryEdit::Change { photos, .. } | LibraryEdit::Found { photos, .. } => photos.len(),
            _ => 0,
        };
        let context = EditContext {
            phone: library.phone,
            ..undoable_context()
        };
        let payloads = Vec::from_iter(edits.iter().map(|edit| edit.encode_on(context)));
        Ok(Self {
            cause: Box::pin(Gate::of(library.core()).ask(share, &payloads)).await?,
            files: edits.iter().map(files).sum::<usize>() as u64,
            parts: batches::split(payloads),
        })
    }

    /// Writes it. `photos` is the number of those that change, as people see them. An action that needs several blocks
    /// goes on if the caller leaves, and an undo waits for its end.
    pub(crate) async fn write(self, library: &Library, photos: u64) -> Result<Done> {
        if self.parts.len() == 1 {
            return self.write_locked(library, photos).await;
        }
        let here = library.clone();
        let written = library.core().tasks().spawn(async move {
            let _alone = here.core().writing().exclusive().await;
            self.write_locked(&here, photos).await
        });
        written.await?
    }

    /// The same for a caller that holds the lock against undoing.
    pub(crate) async fn write_locked(self, library: &Library, photos: u64) -> Result<Done> {
        batches::write(
            library,
            &self.cause,
            self.parts,
            self.files.max(photos),
            photos,
        )
        .await
    }
}
