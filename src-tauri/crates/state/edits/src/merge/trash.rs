//! Merges moves to and from the trash. If one user moves a photo to the trash while another works on it without
//! knowing, the photo stays, and both values are kept for the users to decide.

use serde::{Deserialize, Serialize};

use super::{Annotations, Author, Effect, Names, PreviousValues, Stamp};
use crate::payload::PhotoChange;
use crate::register::{Entry, Register};

/// The last edit of a photo by each device, the latest one first.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct RecentWork(Vec<Stamp>);

impl RecentWork {
    fn note(&mut self, stamp: Stamp) {
        self.0.retain(|one| one.device != stamp.device);
        self.0.insert(0, stamp);
    }

    fn unseen_by(&self, author: &Author) -> Option<Stamp> {
        self.checked(author).find(|stamp| !author.has_seen(stamp))
    }

    /// Whether another device worked on the photo after `stamp`.
    fn by_others_since(&self, author: &Author, stamp: &Stamp) -> bool {
        let index = if author.rules.all_work_counts {
            stamp.index
        } else {
            0
        };
        self.checked(author).any(|one| {
            one.device != stamp.device && (one.height, one.index) >= (stamp.height, index)
        })
    }

    /// The work that counts for this author.
    fn checked(&self, author: &Author) -> impl Iterator<Item = Stamp> {
        let count = if author.rules.all_work_counts {
            usize::MAX
        } else {
            2
        };
        self.0.iter().copied().take(count)
    }
}

/// Whether a change shows that somebody wants to keep the photo.
fn is_work(change: &PhotoChange) -> bool {
    let rest = PhotoChange {
        trash: None,
        ..change.clone()
    };
    change.trash != Some(true) && (change.trash.is_some() || rest != PhotoChange::default())
}

impl Annotations {
    /// Applies a change to a photo that `added` brought into the library; see [`Annotations::apply`].
    pub fn change(
        &mut self,
        author: &Author,
        change: &PhotoChange,
        names: &Names,
        added: impl Into<Option<Stamp>>,
    ) -> Effect {
        let is_no_work = !author.rules.hiding_is_work && change.sets_visibility();
        if !author.rules.work_keeps_photos || is_no_work {
            return self.apply(author, change, names);
        }
        if is_work(change) {
            self.worked.note(author.stamp);
            if change.trash.is_none() && self.is_trashed_unseen_by(author) {
                let wanted = PhotoChange {
                    trash: Some(false),
                    ..change.clone()
                };
                return self.apply(author, &wanted, names);
            }
        }
        let unseen = self.worked.unseen_by(author);
        let unseen = unseen.or(added.into().filter(|added| !author.has_seen(added)));
        match unseen {
            Some(work) if change.trash == Some(true) && !self.trashed() => {
                let before = self.trash.clone();
                let rest = PhotoChange {
                    trash: None,
                    ..change.clone()
                };
                let mut effect = self.apply(author, &rest, names);
                effect.before.trash = Some(before);
                self.trash.refuse(
                    Entry::untimed(true, author.stamp),
                    Entry::untimed(false, work),
                );
                effect
            }
            _ => self.apply(author, change, names),
        }
    }

    /// Records a repeated import, whose user may not have known that the photo is in the library.
    pub fn import_again(
        &mut self,
        author: &Author,
        change: &PhotoChange,
        names: &Names,
    ) -> PreviousValues {
        if !author.rules.work_keeps_photos {
            let labels = change.labels_only();
            return self.apply(author, &labels, names).before;
        }
        let trash = Some(self.trash.clone()).filter(|_| self.keep(author));
        let mut before = self.offer(author, change, names);
        before.trash = trash;
        before
    }

    /// Notes that the author wants the photo, which leaves the trash if the author had not seen it go there. Returns
    /// whether it did.
    pub fn keep(&mut self, author: &Author) -> bool {
        self.worked.note(author.stamp);
        let returns = self.is_trashed_unseen_by(author);
        if returns {
            self.trash.overwrite(author, false);
        }
        returns
    }

    /// The last work of each device on this file.
    pub fn work(&self) -> &[Stamp] {
        &self.worked.0
    }

    /// Forgets the work that an author had not seen, so that it does not keep the photo.
    pub fn forget_unseen_work(&mut self, author: &Author) {
        self.worked.0.retain(|stamp| author.has_seen(stamp));
    }

    /// Takes over the work on all files of the photo, in the ledger's order.
    pub fn share_work(&mut self, all: &[Stamp]) {
        for stamp in all {
            self.worked.note(*stamp);
        }
    }

    /// Whether an edit asked for the trash, with or without success.
    pub fn is_unwanted_by(&self, stamp: &Stamp) -> bool {
        self.trash.value_by(stamp) == Some(&true)
    }

    fn is_trashed_unseen_by(&self, author: &Author) -> bool {
        let Some(last) = self.trash.last().filter(|last| last.value) else {
            return false;
        };
        let again = self
            .trashed_again
            .filter(|(edit, _)| *edit == last.by.stamp);
        !author.has_seen(&last.by.stamp) || again.is_some_and(|(_, undo)| !author.has_seen(&undo))
    }

    /// Whether the photo may be purged: it is in the trash, and the author has seen all work on it.
    pub fn purge(&mut self, author: &Author) -> bool {
        if !author.rules.work_keeps_photos {
            return self.trashed();
        }
        let purged = self.trashed() && self.worked.unseen_by(author).is_none();
        if purged {
            // So that concurrent work on the photo counts as a conflict.
            self.trash.overwrite(author, true);
        }
        purged
    }

    /// Restores a purged photo whose file was added again.
    pub fn restore_purged(&mut self, author: &Author) {
        if self.trashed() || !author.rules.work_keeps_photos {
            self.trash = Register::default();
        }
    }

    /// An author that adds a photo which it has seen in the trash has purged it in between. If that purge was left
    /// out, the photo still comes back.
    pub fn restore_if_seen_in_trash(&mut self, author: &Author) {
        if !self.is_trashed_unseen_by(author) {
            self.restore_purged(author);
        }
    }

    /// Whether the photo is in the trash.
    pub fn trashed(&self) -> bool {
        self.trash.value().copied().unwrap_or(false)
    }

    /// Whether somebody has taken the photo out of the trash, or has kept it in place of its look-alikes.
    pub fn is_kept(&self) -> bool {
        self.trash.value() == Some(&false)
    }

    /// Undoes the edit `stamp`, which had replaced `before`; returns whether any of its values were still current.
    /// The photo does not return to the trash if others have worked on it since.
    pub fn undo(&mut self, author: &Author, stamp: &Stamp, mut before: PreviousValues) -> bool {
        if !author.rules.work_keeps_photos {
            return self.take_back(stamp, before, false);
        }
        let was_trashed = self.trashed();
        if before.was_trashed() && self.worked.by_others_since(author, stamp) {
            before.trash = None;
        }
        let undone = self.take_back(stamp, before, true);
        if was_trashed && !self.trashed() {
            self.worked.note(author.stamp);
        }
        if !was_trashed && self.trashed() && author.rules.work_keeps_whole_photos {
            // The value keeps its first writer, so that a further undo can take that back too.
            self.trashed_again = self.trash.last().map(|last| (last.by.stamp, author.stamp));
        }
        undone
    }

    /// Undoes the import `added` by moving the photo to the trash, unless a user has moved it to or from the trash
    /// before, or works with it. Returns whether it was moved.
    pub fn undo_adding(&mut self, author: &Author, added: &Stamp) -> bool {
        let is_wanted =
            author.rules.work_keeps_photos && self.worked.by_others_since(author, added);
        let goes = self.trash.is_untouched() && !is_wanted;
        if goes {
            self.trash.overwrite(author, true);
        }
        goes
    }
}
