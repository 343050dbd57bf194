//! Edits of label lists: create a label, or rename, merge or remove it on all photos that have it.
//!
//! One edit in the ledger renames a label on thousands of photos, so its cost grows with their number. If a device
//! uses the old name without knowing of the rename, the new name applies.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::merge::{Names, Renames, Stamp};
use kinfolio_edits::payload::PhotoChange;

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::{HistoryKind, RelabelRow};
use crate::state::EditPosition;

impl Replay<'_> {
    pub(super) fn make(
        &mut self,
        place: &EditOrigin,
        list: LabelKind,
        label: &str,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        self.state.put_payload(place.at(), raw)?;
        let mut made = Vec::new();
        let (label, _) = name_of_now(&self.moves_unseen(place)?, list, label);
        self.make_one(list, label, true, &mut made)?;
        self.keep(place, None, made, &[])
    }

    pub(super) fn relabel(
        &mut self,
        place: &EditOrigin,
        moved: LabelRename,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        self.state.put_payload(place.at(), raw)?;
        let moved = self.move_of_now(place, moved)?;
        self.restore_removed(place, &moved)?;
        let mut photos = self.state.labels.labelled(&moved)?;
        // Changes by earlier edits of the same transaction are not in the state yet.
        let labels = |list, row: &super::PhotoRow| {
            let mut names = row.annotations.labels(list).names();
            names.any(|label| moved.affects(label))
        };
        let here = self.working.iter();
        let here = here.filter(|(_, photo)| labels(moved.list, &photo.now));
        photos.extend(here.map(|(id, _)| *id));
        let mut relabelled = Vec::new();
        for id in self.in_import_order(photos)? {
            let Some(working) = self.working(&id)? else {
                continue;
            };
            let Some(before) = working.now.annotations.relabel(&place.author, &moved) else {
                continue;
            };
            working.now.changed = place.author.stamp.height;
            self.remember(place, &id, HistoryKind::Relabelled(before))?;
            relabelled.push(id);
        }
        let mut made = Vec::new();
        let unseen = self.renames_unseen_by_remover(place, &moved)?;
        let here = self.state.labels.made(&moved)?.into_iter();
        let here: Vec<_> = here.map(|label| (moved.renamed(&label), label)).collect();
        for (renamed, label) in here {
            let spared = unseen.iter().any(|rename| rename.can_produce(&label));
            if renamed.is_some() || (moved.to.is_none() && !spared) {
                self.make_one(moved.list, label, false, &mut made)?;
            }
            if let Some(renamed) = renamed {
                self.make_one(moved.list, renamed, true, &mut made)?;
            }
        }
        self.keep(place, Some(moved), made, &relabelled)
    }

    /// A rename counts more than a removal that its author had not seen: the label comes back, and is then renamed.
    fn restore_removed(
        &mut self,
        place: &EditOrigin,
        moved: &LabelRename,
    ) -> Result<(), CatalogError> {
        if moved.to.is_none() || !place.author.rules.labels_follow_renames {
            return Ok(());
        }
        let is_removal = |one: &LabelRename| {
            one.to.is_none() && one.list == moved.list && one.from == moved.from
        };
        for (at, by, one) in self
            .state
            .labels
            .moves_above(place.author.seen.height)?
            .into_iter()
            .rev()
        {
            if is_removal(&one) && !place.author.has_seen(&by) {
                for id in self.unmake(at)? {
                    self.take_back(place, at, id)?;
                }
            }
        }
        Ok(())
    }

    /// Translates a rename to the current names of its labels. If two users rename a label without knowing of each
    /// other, it stays one label. A removal applies to the name that it contains.
    fn move_of_now(
        &self,
        place: &EditOrigin,
        moved: LabelRename,
    ) -> Result<LabelRename, CatalogError> {
        let follows = place.author.rules.labels_follow_renames;
        let Some(to) = moved.to.as_ref().filter(|_| follows) else {
            return Ok(moved);
        };
        let unseen = self.moves_unseen(place)?;
        let (from, _) = name_of_now(&unseen, moved.list, &moved.from);
        let (to, _) = name_of_now(&unseen, moved.list, to);
        let now = LabelRename {
            list: moved.list,
            to: Some(to.clone()),
            from,
        };
        // If two tags were each moved below the other, they would end up below themselves.
        let to = if now.affects(&to) && !moved.moves_below_itself() {
            now.from.clone()
        } else {
            to
        };
        Ok(LabelRename {
            to: Some(to),
            ..now
        })
    }

    /// The renames that the author of a removal had not seen. Labels that they renamed to this name had another name
    /// for the author. Empty for renames.
    fn renames_unseen_by_remover(
        &self,
        place: &EditOrigin,
        removal: &LabelRename,
    ) -> Result<Vec<LabelRename>, CatalogError> {
        let spares = place.author.rules.labels_follow_renames;
        if removal.to.is_some() || !spares {
            return Ok(Vec::new());
        }
        let unseen = self.moves_unseen(place)?.into_iter();
        let unseen = unseen.filter(|(_, one)| one.list == removal.list && one.to.is_some());
        Ok(unseen.map(|(_, one)| one).collect())
    }

    fn make_one(
        &mut self,
        list: LabelKind,
        label: String,
        wanted: bool,
        made: &mut Vec<(LabelKind, String, bool)>,
    ) -> Result<(), CatalogError> {
        let before = self.state.labels.make(list, &label, wanted)?;
        if before != wanted {
            made.push((list, label, before));
        }
        Ok(())
    }

    fn keep(
        &mut self,
        place: &EditOrigin,
        moved: Option<LabelRename>,
        made: Vec<(LabelKind, String, bool)>,
        photos: &[FileHash],
    ) -> Result<(), CatalogError> {
        let by = place.author.stamp;
        let row = RelabelRow { by, moved, made };
        self.state.labels.put_relabel(place.at(), &row, photos)?;
        self.step(place, None)
    }

    /// Reverts an edit of a list of labels; returns the photos whose labels must be restored.
    pub(super) fn unmake(&mut self, at: EditPosition) -> Result<Vec<FileHash>, CatalogError> {
        let Some((row, photos)) = self.state.labels.take_relabel(at)? else {
            return Ok(Vec::new());
        };
        for (list, label, before) in row.made.into_iter().rev() {
            self.state.labels.make(list, &label, before)?;
        }
        Ok(photos)
    }

    /// Translates the labels of a change to their current names; returns the names that its author used.
    pub(super) fn with_current_names(
        &mut self,
        place: &EditOrigin,
        change: &mut PhotoChange,
    ) -> Result<Names, CatalogError> {
        let mut names = Names::default();
        if change
            .labels_mut()
            .iter()
            .all(|(_, labels)| labels.is_empty())
        {
            return Ok(names);
        }
        let unseen = self.moves_unseen(place)?;
        if unseen.is_empty() {
            return Ok(names);
        }
        for (position, (list, labels)) in (0..).zip(change.labels_mut()) {
            let mut now: Vec<String> = Vec::with_capacity(labels.len());
            // Lists of added and removed labels alternate.
            let of = match position % 2 {
                0 => &mut names.added,
                _ => &mut names.removed,
            };
            for label in std::mem::take(labels) {
                let (renamed, renames) = name_of_now(&unseen, list, &label);
                let used = of.entry((list, renamed.clone())).or_default();
                used.push(renames);
                if used.len() == 1 {
                    now.push(renamed);
                }
            }
            *labels = now;
        }
        Ok(names)
    }

    /// The renames and removals that the author of an edit had not seen, in chain order.
    fn moves_unseen(&self, place: &EditOrigin) -> Result<Vec<(Stamp, LabelRename)>, CatalogError> {
        let moves = self
            .state
            .labels
            .moves_above(place.author.seen.height)?
            .into_iter();
        let unseen = moves.filter(|(_, by, _)| !place.author.has_seen(by));
        Ok(unseen.map(|(_, by, moved)| (by, moved)).collect())
    }
}

/// The name of a label after these renames, and those of them that changed it.
fn name_of_now(moves: &[(Stamp, LabelRename)], list: LabelKind, label: &str) -> (String, Renames) {
    let mut label = label.to_owned();
    let mut renames = Renames::new();
    for (by, moved) in moves.iter().filter(|(_, moved)| moved.list == list) {
        if let Some(renamed) = moved.renamed(&label) {
            label = renamed;
            renames.push(*by);
        }
    }
    (label, renames)
}
