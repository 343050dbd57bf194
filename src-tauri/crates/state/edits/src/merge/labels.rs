//! Labels as an observed-remove set. A remove affects only adds that its author had seen, under the name by which the
//! author knew the label.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Author, Stamp};
use crate::label::{LabelKind, LabelRename};

/// All labels that were ever added or removed, each with its current adds on the photo.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LabelSet(BTreeMap<String, LabelState>);

/// One label of one photo.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LabelState {
    /// The adds that no remove has seen; if empty, the photo does not have the label.
    adds: Vec<Add>,
    /// The last edit that added or removed it.
    last: Option<Stamp>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Add {
    by: Stamp,
    /// The renames that gave it this label, without those that the author of a later one had seen: a device that has
    /// seen the later one has seen them too.
    renames: Vec<Stamp>,
}

/// For a label name that an author used: the renames, unknown to that author, that lead to the current name. Empty if
/// the name has not changed.
pub type Renames = Vec<Stamp>;

/// The names that the author of a change used for the labels that it adds and removes. Labels that are not listed
/// have not been renamed.
#[derive(Clone, Debug, Default)]
pub struct Names {
    /// By label, the renames that the author knew when it added the label.
    pub added: BTreeMap<(LabelKind, String), Vec<Renames>>,
    /// The same for removed labels.
    pub removed: BTreeMap<(LabelKind, String), Vec<Renames>>,
}

/// The label still has the name that the author used.
const SAME_NAME: &[Renames] = &[Vec::new()];

impl Names {
    pub(super) fn of_added(&self, list: LabelKind, label: &str) -> &[Renames] {
        let names = self.added.get(&(list, label.to_owned()));
        names.map_or(SAME_NAME, Vec::as_slice)
    }

    pub(super) fn of_removed(&self, list: LabelKind, label: &str) -> &[Renames] {
        let names = self.removed.get(&(list, label.to_owned()));
        names.map_or(SAME_NAME, Vec::as_slice)
    }
}

impl LabelState {
    /// Whether the photo has the label.
    pub(super) fn is_present(&self) -> bool {
        !self.adds.is_empty()
    }
}

impl Add {
    /// Whether `author` knew this add, under one of these names.
    fn is_known(&self, author: &Author, names: &[Renames]) -> bool {
        if !author.has_seen(&self.by) {
            return false;
        }
        if !author.rules.labels_follow_renames {
            return true;
        }
        let mut unseen = self.renames.iter().filter(|one| !author.has_seen(one));
        let unseen = unseen.by_ref().collect::<Vec<_>>();
        names.iter().any(|renames| {
            if unseen.is_empty() {
                renames.is_empty()
            } else {
                unseen.iter().any(|one| renames.contains(one))
            }
        })
    }
}

impl LabelSet {
    /// Adds a label. The new add replaces adds that its author had seen, because every device that has seen it has
    /// seen those too. Repeated adds therefore do not accumulate.
    pub fn add(&mut self, author: &Author, label: &str, names: &[Renames]) {
        let state = self.0.entry(label.to_owned()).or_default();
        state.adds.retain(|add| !add.is_known(author, names));
        state.adds.extend(names.iter().map(|renames| Add {
            by: author.stamp,
            renames: renames.clone(),
        }));
        state.last = Some(author.stamp);
    }

    /// Removes the adds of a label that the author had seen.
    pub fn remove(&mut self, author: &Author, label: &str, names: &[Renames]) {
        let state = self.0.entry(label.to_owned()).or_default();
        state.adds.retain(|add| !add.is_known(author, names));
        state.last = Some(author.stamp);
    }

    /// Whether no edit has ever added or removed this label.
    pub(super) fn is_untouched(&self, label: &str) -> bool {
        self.state(label) == LabelState::default()
    }

    /// Adds a label that a file has gained, unless one of the edits `by_people` has removed it.
    pub(super) fn add_from_file(
        &mut self,
        author: &Author,
        label: &str,
        names: &[Renames],
        by_people: &[Stamp],
    ) {
        let state = self.state(label);
        if !state.is_present() && !state.last.is_some_and(|last| by_people.contains(&last)) {
            self.add(author, label, names);
        }
    }

    /// Removes a label that a file has lost, unless one of the edits `by_people` has added or named it.
    pub(super) fn remove_from_file(&mut self, author: &Author, label: &str, by_people: &[Stamp]) {
        let Some(state) = self.0.get_mut(label).filter(|state| state.is_present()) else {
            return;
        };
        let is_chosen = |add: &Add| by_people.contains(&add.by) || !add.renames.is_empty();
        if !state.adds.iter().any(is_chosen) {
            state.adds.clear();
            state.last = Some(author.stamp);
        }
    }

    /// The edits that have added its labels, or were the last to change one.
    pub(super) fn writers(&self) -> impl Iterator<Item = Stamp> {
        self.0
            .values()
            .flat_map(|state| state.adds.iter().map(|add| add.by).chain(state.last))
    }

    /// Adds the labels of another photo.
    pub(super) fn absorb(&mut self, other: LabelSet) {
        for (label, other) in other.0 {
            let state = self.0.entry(label).or_default();
            state.last = state.last.or(other.last);
            for add in other.adds {
                if !state.adds.contains(&add) {
                    state.adds.push(add);
                }
            }
        }
    }

    /// The state of a label.
    pub fn state(&self, label: &str) -> LabelState {
        self.0.get(label).cloned().unwrap_or_default()
    }

    /// Restores a label to its state before `stamp`, unless another edit has changed it since. Returns whether it
    /// did.
    pub(crate) fn restore(&mut self, stamp: &Stamp, label: String, before: LabelState) -> bool {
        let stands = self.0.get(&label).and_then(|state| state.last) == Some(*stamp);
        if stands && before.last.is_none() {
            self.0.remove(&label);
        } else if stands {
            self.0.insert(label, before);
        }
        stands
    }

    /// The photo's labels, sorted.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let held = self.0.iter().filter(|(_, state)| !state.adds.is_empty());
        held.map(|(label, _)| label.as_str())
    }

    /// Renames, merges or removes the labels that `moved` affects. Returns the previous states of all changed labels,
    /// or an empty list. A rename keeps all adds, no matter who made them; a removal removes only those that the
    /// author had seen.
    pub fn relabel(&mut self, author: &Author, moved: &LabelRename) -> Vec<(String, LabelState)> {
        let held = self.names().filter(|label| moved.affects(label));
        let held: Vec<String> = held.map(str::to_owned).collect();
        match moved.to {
            Some(_) => self.rename(author, moved, held),
            None => self.take_off(author, held),
        }
    }

    fn take_off(&mut self, author: &Author, held: Vec<String>) -> Vec<(String, LabelState)> {
        let mut before = Vec::new();
        for label in held {
            let state = self.state(&label);
            let known = |add: &Add| add.is_known(author, SAME_NAME);
            // Adds that were renamed to this label without the author's knowledge are kept.
            if author.rules.labels_follow_renames && !state.adds.iter().any(known) {
                continue;
            }
            self.remove(author, &label, SAME_NAME);
            before.push((label, state));
        }
        before
    }

    fn rename(
        &mut self,
        author: &Author,
        moved: &LabelRename,
        held: Vec<String>,
    ) -> Vec<(String, LabelState)> {
        let mut before = BTreeMap::new();
        let renamed = held.into_iter().filter_map(|from| {
            let to = moved.renamed(&from)?;
            Some((from, to))
        });
        let renamed: Vec<_> = renamed.collect();
        let mut adds = Vec::new();
        for (from, to) in &renamed {
            for label in [from, to] {
                let state = self.state(label);
                before.entry(label.clone()).or_insert(state);
            }
            let left = self.0.entry(from.clone()).or_default();
            let mut leaving = std::mem::take(&mut left.adds);
            for add in &mut leaving {
                add.renames.retain(|one| !author.has_seen(one));
                add.renames.push(author.stamp);
            }
            adds.push(leaving);
            left.last = Some(author.stamp);
        }
        // When a tag moves below itself, remove the old labels before the new ones are added.
        for ((_, to), adds) in renamed.into_iter().zip(adds) {
            let state = self.0.entry(to).or_default();
            let new = adds.into_iter().filter(|add| !state.adds.contains(add));
            state.adds.extend(new.collect::<Vec<_>>());
            state.last = Some(author.stamp);
        }
        before.into_iter().collect()
    }
}
