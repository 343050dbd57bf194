//! Turns what people decide about faces, such as "this is Anna" or "these two groups are one person", into edits of
//! photos. Each decision is one action for undo.
//!
//! The edits name photos and rectangles, and never a cluster. Clusters change with each new photo and each new model,
//! so "cluster 17 is Anna" could soon mean somebody else. "The face in this rectangle is Anna" holds on every device
//! and with every model.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{
    Area, FaceMark, FileHash, LabelKind, LabelRename, LibraryEdit, PhotoChange, Verdict, View,
};
use kinfolio_core::error::Result;
use kinfolio_core::reading::labels;
use kinfolio_core::writing::submit::{Done, undoable_context, write};
use kinfolio_environment::random;
use kinfolio_vision::groups::{GroupId, Groups, Member};

use crate::RecognitionError::BadDecision;
use crate::error::RecognitionError;
use crate::{Recognizer, grouping};

/// How many edits are submitted together. Even with the longest names, they stay within the ledger's limit for a batch.
const EDITS_PER_BATCH: usize = 1_000;

/// What people decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The faces are this person.
    Name(String),
    /// The groups are one person. They join the first group that has a name, or else the first group.
    Merge,
    /// The faces leave their groups, and become a new group without a name.
    Split,
    /// The faces do not belong to their groups.
    Reject,
    /// The groups, which must have no names, are hidden (`true`) or shown again (`false`).
    Hide(bool),
    /// The face becomes the one that is shown for its group.
    Cover,
}

/// The faces that a decision is about.
#[derive(Clone, Debug)]
pub struct Faces {
    /// All faces of these groups.
    pub groups: Vec<GroupId>,
    /// Single faces.
    pub single: Vec<(FileHash, Area)>,
}

/// Records a decision. Also returns the group that its faces are in now, if they are in one.
///
/// # Errors
/// A group or face is unknown, the decision does not fit them, or the ledger cannot write.
pub async fn decide(
    recognizer: &Recognizer,
    mut decision: Decision,
    faces: Faces,
) -> Result<(Done, Option<GroupId>)> {
    if let Decision::Name(name) = &mut decision {
        let label = LabelKind::People.label(name)?;
        *name = labels::known(recognizer, LabelKind::People, label).await?;
    }
    // The edits depend on the current groups, so no other change may come between reading and writing.
    let _exclusive = recognizer.writing().exclusive().await;
    let groups = grouping::groups(recognizer).await?;
    let plan = move |view: &View| {
        let mut edits = Edits {
            groups: &groups,
            changes: BTreeMap::new(),
            renames: Vec::new(),
        };
        let target = edits.decide(&decision, &faces, &chosen(view, &groups, &faces)?)?;
        Ok((edits.photos(), edits.finish(view)?, target))
    };
    let (photos, edits, target) = recognizer.read(plan).await?;
    let context = undoable_context();
    let payloads = Vec::from_iter(edits.iter().map(|edit| edit.encode_on(context)));
    let mut done = Done::nothing(recognizer);
    for batch in payloads.chunks(EDITS_PER_BATCH) {
        done = write(recognizer, batch.to_vec(), photos).await?;
        done.action = context.action;
    }
    Ok((done, target))
}

/// The faces that a request names, directly or by their groups, without duplicates.
fn chosen<'a>(view: &View, groups: &'a Groups, faces: &Faces) -> Result<Vec<&'a Member>> {
    if faces.groups.is_empty() && faces.single.is_empty() {
        return Err(BadDecision("give at least one group or face").into());
    }
    let names = view.labels(LabelKind::People)?;
    let mut members = Vec::new();
    for id in faces.groups.iter().collect::<BTreeSet<_>>() {
        match groups.all.get(id) {
            Some(group) => members.extend(&group.members),
            // A person whose name is on photos without any found face has no group, but can still be merged.
            None if names.iter().any(|label| id.name() == Some(&label.name)) => {}
            None => return Err(RecognitionError::GroupUnknown.into()),
        }
    }
    for (photo, area) in &faces.single {
        let all = groups.in_photo(photo);
        let position = area.same_face(all.iter().map(|member| member.area));
        members.push(&all[position.ok_or(RecognitionError::FaceUnknown(*photo))?]);
    }
    let mut seen = BTreeSet::new();
    members.retain(|member| seen.insert((member.photo, member.area)));
    Ok(members)
}

/// Collects the edits for one decision.
struct Edits<'a> {
    groups: &'a Groups,
    changes: BTreeMap<FileHash, PhotoChange>,
    renames: Vec<LabelRename>,
}

impl Edits<'_> {
    /// Adds the edits for `decision` about `members`, which are the faces that `faces` names. Returns the group that
    /// these faces are in afterwards, if that is one group.
    fn decide(
        &mut self,
        decision: &Decision,
        faces: &Faces,
        members: &[&Member],
    ) -> Result<Option<GroupId>, RecognitionError> {
        let new_group = || GroupId::Unnamed(u64::from_be_bytes(random()));
        let target = match decision {
            Decision::Name(name) => GroupId::Person(name.clone()),
            Decision::Merge if faces.groups.iter().collect::<BTreeSet<_>>().len() < 2 => {
                return Err(BadDecision("merging needs two or more groups"));
            }
            Decision::Merge => faces
                .groups
                .iter()
                .find(|id| id.name().is_some())
                .unwrap_or(&faces.groups[0])
                .clone(),
            Decision::Split => new_group(),
            Decision::Reject => {
                for member in members {
                    match member.group.name() {
                        Some(name) => self.reject(member, name),
                        None => self.move_to(member, &new_group()),
                    }
                }
                self.pin_remaining_faces(members);
                return Ok(None);
            }
            Decision::Hide(_)
                if faces
                    .groups
                    .iter()
                    .chain(members.iter().map(|member| &member.group))
                    .any(is_named) =>
            {
                return Err(BadDecision("only groups without a name can be hidden"));
            }
            Decision::Hide(is_hidden) => {
                members
                    .iter()
                    .for_each(|member| self.mark(member, Verdict::Hidden(*is_hidden)));
                return Ok(None);
            }
            Decision::Cover => {
                let [member] = members else {
                    return Err(BadDecision("a cover is one face"));
                };
                // Choosing a suggested face as the cover confirms the suggestion.
                if member.group.name().is_some() {
                    self.move_to(member, &member.group);
                }
                self.mark(member, Verdict::Cover);
                return Ok(Some(member.group.clone()));
            }
        };
        // A named person who is merged as a whole is renamed. That also moves their birthday, and the photos in which
        // no face was found.
        let merged = faces
            .groups
            .iter()
            .filter(|id| **id != target && target.name().is_some());
        for from in merged.filter_map(GroupId::name).collect::<BTreeSet<_>>() {
            let from = from.to_owned();
            let to = target.name().map(str::to_owned);
            self.renames.push(LabelRename {
                list: LabelKind::People,
                from,
                to,
            });
        }
        for member in members {
            // A rename moves the confirmed faces already. A merge does not confirm suggestions, but naming does.
            let is_renamed = self
                .renames
                .iter()
                .any(|rename| member.group.name() == Some(&rename.from));
            let stays_suggested = *decision == Decision::Merge && member.is_suggested;
            if !stays_suggested && (member.is_suggested || !is_renamed) {
                self.move_to(member, &target);
            }
        }
        if *decision == Decision::Split {
            self.pin_remaining_faces(members);
        }
        Ok(Some(target))
    }

    /// Records a verdict about one face.
    fn mark(&mut self, member: &Member, verdict: Verdict) {
        self.changes
            .entry(member.photo)
            .or_default()
            .faces
            .push(FaceMark {
                area: member.area,
                verdict,
            });
    }

    /// Moves a face into `target`, and updates the names on its photo.
    fn move_to(&mut self, member: &Member, target: &GroupId) {
        if member.group == *target && member.is_decided {
            return;
        }
        if let Some(name) = member
            .group
            .name()
            .filter(|_| member.group != *target && !member.is_suggested)
        {
            self.remove_name(member, name);
        }
        match target {
            GroupId::Unnamed(number) => self.mark(member, Verdict::Group(*number)),
            GroupId::Person(name) => {
                self.mark(member, Verdict::Is(name.clone()));
                self.changes.entry(member.photo).or_default().add_people = vec![name.clone()];
            }
        }
    }

    /// Records that a face is not `name`, so that it is never suggested for that person again.
    fn reject(&mut self, member: &Member, name: &str) {
        if !member.is_suggested {
            self.remove_name(member, name);
        }
        self.mark(member, Verdict::IsNot(name.to_owned()));
    }

    /// Removes `name` from the photo of `member`, unless another face in that photo stays in the same group.
    fn remove_name(&mut self, member: &Member, name: &str) {
        let change = self.changes.entry(member.photo).or_default();
        let is_changed = |other: &Member| {
            other == member || change.faces.iter().any(|mark| mark.area == other.area)
        };
        if self
            .groups
            .in_photo(&member.photo)
            .iter()
            .all(|other| other.group != member.group || is_changed(other))
        {
            change.remove_people.push(name.to_owned());
        }
    }

    /// Records the group of each face that stays behind in an unnamed group. Otherwise these faces would follow the
    /// `leaving` faces, with which they share a cluster.
    fn pin_remaining_faces(&mut self, leaving: &[&Member]) {
        let left: BTreeSet<_> = leaving
            .iter()
            .map(|member| &member.group)
            .filter(|id| !is_named(id))
            .collect();
        let leaving: BTreeSet<_> = leaving
            .iter()
            .map(|member| (member.photo, member.area))
            .collect();
        let groups = self.groups;
        for member in left
            .into_iter()
            .filter_map(|id| groups.all.get(id))
            .flat_map(|group| &group.members)
        {
            if !leaving.contains(&(member.photo, member.area)) {
                self.move_to(member, &member.group);
            }
        }
    }

    /// The number of photos that change.
    fn photos(&self) -> u64 {
        self.changes.len() as u64
    }

    /// The collected edits, with the renames first.
    fn finish(self, view: &View) -> Result<Vec<LibraryEdit>> {
        let mut edits: Vec<_> = self
            .renames
            .into_iter()
            .map(LibraryEdit::LabelMoved)
            .collect();
        for (photo, change) in self.changes {
            // The parts of a photo, such as the video of a Live Photo, get its names, but not its marks on faces.
            let photos: Vec<_> = view.parts(&photo)?.iter().map(|part| part.id).collect();
            let names = PhotoChange {
                faces: Vec::new(),
                ..change.clone()
            };
            if !photos.is_empty() && names != PhotoChange::default() {
                edits.push(LibraryEdit::Change {
                    photos,
                    change: names,
                });
            }
            edits.push(LibraryEdit::Change {
                photos: vec![photo],
                change,
            });
        }
        Ok(edits)
    }
}

fn is_named(id: &GroupId) -> bool {
    id.name().is_some()
}
