//! Turns what people decide about faces and groups into edits of photos. Each decision is one action for undo.
//!
//! The edits name photos and rectangles, never a cluster, so they hold on every device and with every model.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{
    Area, FaceMark, FeatureLevel, FileHash, LabelKind, LabelRename, LibraryEdit, PhotoChange,
    Verdict, View,
};
use kinfolio_core::error::Result;
use kinfolio_core::gate::{Gate, Share};
use kinfolio_core::reading::labels;
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{Done, undoable_context, write};
use kinfolio_environment::random;
use kinfolio_vision::groups::{GroupId, Groups, Member};

use crate::RecognitionError::BadDecision;
use crate::error::RecognitionError;
use crate::{Recognizer, grouping};

/// Edits that are submitted together. With the longest names they stay within the ledger's limit.
const EDITS_PER_BATCH: usize = 1_000;

/// What people decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Decision {
    /// The faces are this person.
    Name(String),
    /// The groups are one person: the first that has a name.
    Merge,
    /// The faces are a person of their own.
    Split,
    /// The faces do not belong to their groups.
    Reject,
    /// The groups are hidden, or shown again.
    Hide(bool),
    /// The face stands for its group.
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
/// A group or face is unknown, the decision does not fit them, a link would show more, or the ledger cannot write.
pub async fn decide(
    recognizer: &Recognizer,
    mut decision: Decision,
    faces: Faces,
    share: Share,
) -> Result<(Done, Option<GroupId>)> {
    if let Decision::Name(name) = &mut decision {
        let label = LabelKind::People.label(name)?;
        *name = labels::known(recognizer, LabelKind::People, label).await?;
    }
    feature_level::need(recognizer, FeatureLevel::RECOGNITION).await?;
    // The edits depend on what is shown.
    let _alone = recognizer.writing().exclusive().await;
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
    let cause = Gate::of(recognizer).ask(share, &payloads).await?;
    let mut done = Done::nothing(recognizer);
    for batch in payloads.chunks(EDITS_PER_BATCH) {
        done = write(recognizer, &cause, batch.to_vec(), photos).await?;
    }
    Ok((done, target))
}

/// The faces of a request, each once.
fn chosen<'a>(view: &View, groups: &'a Groups, faces: &Faces) -> Result<Vec<&'a Member>> {
    if faces.groups.is_empty() && faces.single.is_empty() {
        return Err(BadDecision("give at least one group or face").into());
    }
    let names = view.labels(LabelKind::People)?;
    let mut members = Vec::new();
    for id in faces.groups.iter().collect::<BTreeSet<_>>() {
        match groups.all.get(id) {
            Some(group) => members.extend(&group.members),
            None if names.iter().any(|label| id.name() == Some(&label.name)) => {}
            None => return Err(RecognitionError::GroupUnknown.into()),
        }
    }
    for (photo, area) in &faces.single {
        let all = groups.in_photo(photo);
        let position = area.same_face(all.iter().map(|member| member.area));
        members.push(&all[position.ok_or(RecognitionError::FaceUnknown(*photo))?]);
    }
    let mut met = BTreeSet::new();
    members.retain(|member| met.insert((member.photo, member.area)));
    Ok(members)
}

struct Edits<'a> {
    groups: &'a Groups,
    changes: BTreeMap<FileHash, PhotoChange>,
    renames: Vec<LabelRename>,
}

impl Edits<'_> {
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
                        None => self.put(member, &new_group()),
                    }
                }
                self.keep_the_rest(members);
                return Ok(None);
            }
            Decision::Hide(_)
                if faces
                    .groups
                    .iter()
                    .chain(members.iter().map(|one| &one.group))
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
                // This confirms a suggestion.
                if member.group.name().is_some() {
                    self.put(member, &member.group);
                }
                self.mark(member, Verdict::Cover);
                return Ok(Some(member.group.clone()));
            }
        };
        // A person who is merged as a whole takes along their birthday, and photos in which no face was found.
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
            let is_renamed = self
                .renames
                .iter()
                .any(|rename| member.group.name() == Some(&rename.from));
            let stays_suggested = *decision == Decision::Merge && member.is_suggested;
            if !stays_suggested && (member.is_suggested || !is_renamed) {
                self.put(member, &target);
            }
        }
        if *decision == Decision::Split {
            self.keep_the_rest(members);
        }
        Ok(Some(target))
    }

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

    fn put(&mut self, member: &Member, target: &GroupId) {
        if member.group == *target && member.is_decided {
            return;
        }
        if let Some(name) = member
            .group
            .name()
            .filter(|_| member.group != *target && !member.is_suggested)
        {
            self.take_off(member, name);
        }
        match target {
            GroupId::Unnamed(number) => self.mark(member, Verdict::Group(*number)),
            GroupId::Person(name) => {
                self.mark(member, Verdict::Is(name.clone()));
                self.changes.entry(member.photo).or_default().add_people = vec![name.clone()];
            }
        }
    }

    fn reject(&mut self, member: &Member, name: &str) {
        if !member.is_suggested {
            self.take_off(member, name);
        }
        self.mark(member, Verdict::IsNot(name.to_owned()));
    }

    /// Takes a name off the photo of a face, unless another face there keeps it.
    fn take_off(&mut self, member: &Member, name: &str) {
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

    /// Records where the faces belong that stay in a group without a name. They would follow those that leave.
    fn keep_the_rest(&mut self, leaving: &[&Member]) {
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
                self.put(member, &member.group);
            }
        }
    }

    fn photos(&self) -> u64 {
        self.changes.len() as u64
    }

    fn finish(self, view: &View) -> Result<Vec<LibraryEdit>> {
        let mut edits: Vec<_> = self
            .renames
            .into_iter()
            .map(LibraryEdit::LabelMoved)
            .collect();
        for (photo, change) in self.changes {
            // Files that belong together share their names.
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
