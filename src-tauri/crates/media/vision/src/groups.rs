//! The groups of faces that people see: a pure function of the clusters and of what people have recorded.
//!
//! A face that somebody has decided about is where they put it. The other faces of its cluster follow it. If a cluster
//! has faces of several people, such as twins, each follows the most similar one. A person can have many clusters, as
//! children do.

mod decided;
mod names;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::str::FromStr;

use kinfolio_metadata::{Area, FileHash, PeopleInPhoto};

use crate::Face;
use crate::embedding::Mean;
use decided::Decided;
pub use decided::named_areas;

/// Number of photos from which a group without a name is listed.
const LISTED_PHOTOS_MIN: usize = 5;

/// Identifies a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
pub enum GroupId {
    /// A person with a name.
    #[display("person:{_0}")]
    Person(String),
    /// A person without one.
    #[display("{_0:016x}")]
    Unnamed(u64),
}

impl GroupId {
    /// The person's name.
    pub fn name(&self) -> Option<&str> {
        match self {
            GroupId::Person(name) => Some(name),
            GroupId::Unnamed(_) => None,
        }
    }
}

impl FromStr for GroupId {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<GroupId, Self::Err> {
        match text.strip_prefix("person:") {
            Some(name) => Ok(GroupId::Person(name.to_owned())),
            None => u64::from_str_radix(text, 16).map(GroupId::Unnamed),
        }
    }
}

/// All that is known about the faces of one photo.
#[derive(Clone, Copy, Debug)]
pub struct PhotoFaces<'a> {
    /// The photo.
    pub photo: FileHash,
    /// What the model found.
    pub faces: &'a [Face],
    /// The cluster of each of them.
    pub clusters: &'a [usize],
    /// What people recorded.
    pub people: &'a PeopleInPhoto,
}

/// A face in its group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its photo.
    pub photo: FileHash,
    /// Where it is.
    pub area: Area,
    /// Its group.
    pub group: GroupId,
    /// Whether a decision about this face puts it there.
    pub is_decided: bool,
    /// Whether its group has a name that its photo does not have.
    pub is_suggested: bool,
    hidden: Option<bool>,
    /// Better covers are greater.
    as_cover: (Option<u64>, bool, u8),
}

/// The faces of one person.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// Suggestions first, then in the order of the photos.
    pub members: Vec<Member>,
}

impl Group {
    /// The photos of its faces.
    pub fn photos(&self) -> BTreeSet<FileHash> {
        self.members.iter().map(|member| member.photo).collect()
    }

    /// The faces that nobody has confirmed.
    pub fn suggestions(&self) -> &[Member] {
        &self.members[..self.members.partition_point(|member| member.is_suggested)]
    }

    /// The face that was chosen last, or else the best one.
    pub fn cover(&self) -> Option<&Member> {
        self.members.iter().max_by_key(|member| member.as_cover)
    }

    /// Whether people have hidden it. People with names are never hidden.
    pub fn is_hidden(&self) -> bool {
        let unnamed = self
            .members
            .iter()
            .filter(|member| member.group.name().is_none());
        unnamed
            .filter_map(|member| member.hidden)
            .map(|is| if is { 1 } else { -1 })
            .sum::<i64>()
            > 0
    }

    /// Whether it is listed even without a name: it is large, or somebody has put its faces together.
    pub fn is_listed(&self) -> bool {
        let decided = self
            .members
            .iter()
            .filter(|member| member.is_decided)
            .count();
        decided > 1
            || (self.members.len() >= LISTED_PHOTOS_MIN && self.photos().len() >= LISTED_PHOTOS_MIN)
    }
}

/// All groups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Groups {
    /// The groups by id. None is empty.
    pub all: BTreeMap<GroupId, Group>,
    by_photo: HashMap<FileHash, Vec<Member>>,
}

impl Groups {
    /// Puts each face into a group.
    pub fn of(photos: &[PhotoFaces<'_>]) -> Groups {
        let mut decided: Vec<Vec<Decided<'_>>> = photos.iter().map(decided::faces).collect();
        names::place(photos, &mut decided);
        let anchors = anchors(&decided);
        let mut groups = Groups::default();
        let mut unnamed = HashMap::new();
        for (photo, faces) in photos
            .iter()
            .zip(&decided)
            .filter(|(_, faces)| !faces.is_empty())
        {
            let mut members = Vec::new();
            for (face, group) in faces.iter().zip(follow(faces, &anchors)) {
                // The number comes from the first face, so it stays while the group grows.
                let group = group.unwrap_or_else(|| {
                    GroupId::Unnamed(
                        *unnamed
                            .entry(face.cluster())
                            .or_insert(number(photo.photo, face.area)),
                    )
                });
                let is_suggested = group
                    .name()
                    .is_some_and(|name| !photo.people.names.iter().any(|one| one == name));
                let quality = face.found.map_or(0, |(found, _)| found.quality);
                members.push(Member {
                    photo: photo.photo,
                    area: face.area,
                    group,
                    is_decided: face.group.is_some() && !face.is_inferred,
                    is_suggested,
                    hidden: face.hidden,
                    as_cover: (face.cover, !is_suggested, quality),
                });
            }
            for member in &members {
                groups
                    .all
                    .entry(member.group.clone())
                    .or_default()
                    .members
                    .push(member.clone());
            }
            members.sort_by_key(|member| member.area);
            groups.by_photo.insert(photo.photo, members);
        }
        for group in groups.all.values_mut() {
            group.members.sort_by_key(|member| !member.is_suggested);
        }
        groups
    }

    /// The faces of a photo, from left to right.
    pub fn in_photo(&self, photo: &FileHash) -> &[Member] {
        self.by_photo.get(photo).map_or(&[], Vec::as_slice)
    }
}

/// For each cluster, the groups that people have put its faces into, with the mean of these faces.
type Anchors<'a> = HashMap<usize, BTreeMap<&'a GroupId, Mean>>;

fn anchors<'a>(decided: &'a [Vec<Decided<'_>>]) -> Anchors<'a> {
    let mut anchors = Anchors::new();
    for face in decided.iter().flatten() {
        if let (Some(group), Some((found, cluster))) = (&face.group, face.found) {
            anchors
                .entry(cluster)
                .or_default()
                .entry(group)
                .or_default()
                .add(&found.embedding, 1);
        }
    }
    anchors
}

/// The groups of a photo's faces; `None` for those that follow none. Nobody is suggested twice in one photo.
fn follow(faces: &[Decided<'_>], anchors: &Anchors<'_>) -> Vec<Option<GroupId>> {
    let mut groups: Vec<_> = faces.iter().map(|face| face.group.clone()).collect();
    let mut choices = Vec::new();
    for (position, face) in faces
        .iter()
        .enumerate()
        .filter(|(_, face)| face.group.is_none())
    {
        let Some((found, cluster)) = face.found else {
            continue;
        };
        for (&group, mean) in anchors.get(&cluster).into_iter().flatten() {
            if group.name().is_none_or(|name| face.may_be(name)) {
                choices.push((mean.value.similarity(&found.embedding), position, group));
            }
        }
    }
    choices.sort_by(|a, b| b.0.total_cmp(&a.0));
    for (_, position, group) in choices {
        if groups[position].is_none() && !groups.iter().flatten().any(|taken| taken == group) {
            groups[position] = Some(group.clone());
        }
    }
    groups
}

fn number(photo: FileHash, area: Area) -> u64 {
    let start = photo.0[..8]
        .iter()
        .fold(0, |number, &byte| number << 8 | u64::from(byte));
    start
        ^ <[u16; 4]>::from(area)
            .into_iter()
            .fold(0, |number, edge| number << 16 | u64::from(edge))
}

#[cfg(test)]
mod tests;
