//! Writes what a person does as one action, and publishes it if the person says so.

mod batches;

use bytes::Bytes;
use kinfolio_catalog::{ActionId, EditContext, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::writing::publishing::{self, Share};
use kinfolio_core::writing::submit::{Done, undoable_context};
use kinfolio_environment::threads::block_in_place;

use crate::Library;

/// Edits to write. One undo reverts them all.
pub(crate) struct Action {
    /// `None` if there are no edits.
    id: Option<ActionId>,
    parts: Vec<Vec<Bytes>>,
    /// The edits again, if what they set is published.
    shared: Option<Vec<LibraryEdit>>,
    /// The number of files that change.
    files: u64,
}

impl Action {
    /// An action that changes only the library.
    pub(crate) fn new(library: &Library, edits: &[LibraryEdit]) -> Self {
        let files = |edit: &LibraryEdit| match edit {
            LibraryEdit::Change { photos, .. } | LibraryEdit::Found { photos, .. } => photos.len(),
            _ => 0,
        };
        let context = EditContext {
            phone: library.phone,
            ..undoable_context()
        };
        Self {
            id: context.action.filter(|_| !edits.is_empty()),
            files: edits.iter().map(files).sum::<usize>() as u64,
            parts: batches::split(edits.iter().map(|edit| edit.encode_on(context)).collect()),
            shared: None,
        }
    }

    /// An action on photos that the person has chosen, and can therefore share.
    ///
    /// # Errors
    /// [`publishing::ShowsMore`], or the catalogue cannot be read.
    pub(crate) fn on_chosen(
        library: &Library,
        edits: Vec<LibraryEdit>,
        share: Share,
    ) -> Result<Self> {
        if share == Share::Ask {
            block_in_place(|| publishing::expect_nothing_to_ask(&library.core().view(), &edits))?;
        }
        let action = Self::new(library, &edits);
        Ok(Self {
            shared: (share == Share::Yes).then_some(edits),
            ..action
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
        let shared = self.shared.map(|edits| (library.core().view(), edits));
        let done = batches::write(library, self.parts, self.files.max(photos), photos).await?;
        if let Some((before, edits)) = shared {
            publishing::share_edits(library.core(), before, edits).await?;
        }
        library.follow_smart_albums().await;
        Ok(Done {
            action: self.id,
            ..done
        })
    }
}
