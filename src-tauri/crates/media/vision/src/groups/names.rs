//! Finds the faces for names that photos have without a rectangle, as from Google Takeout or digiKam.
//!
//! A name belongs to the cluster that is most often in the photos with that name. Two people who are always together
//! cannot be told apart this way, and stay without names.

use std::collections::HashMap;

use super::decided::Decided;
use super::{GroupId, PhotoFaces};

/// How often clusters are in photos with names.
#[derive(Default)]
struct Votes<'a> {
    by_name: HashMap<(usize, &'a str), u32>,
    /// Photos with any name.
    by_cluster: HashMap<usize, u32>,
}

pub(super) fn place(photos: &[PhotoFaces<'_>], decided: &mut [Vec<Decided<'_>>]) {
    let mut votes = Votes::default();
    for (photo, faces) in photos
        .iter()
        .zip(&*decided)
        .filter(|(photo, _)| !photo.people.names.is_empty())
    {
        for face in faces {
            let Some(cluster) = face.cluster() else {
                continue;
            };
            *votes.by_cluster.entry(cluster).or_default() += 1;
            for name in &photo.people.names {
                if face.name() == Some(name) || (is_open(face, name) && !is_placed(faces, name)) {
                    *votes.by_name.entry((cluster, name)).or_default() += 1;
                }
            }
        }
    }
    for (photo, faces) in photos.iter().zip(decided) {
        for (position, name) in votes.winners(&photo.people.names, faces) {
            faces[position].group = Some(GroupId::Person(name.clone()));
            faces[position].is_inferred = true;
        }
    }
}

fn is_open(face: &Decided<'_>, name: &str) -> bool {
    face.group.is_none() && face.may_be(name)
}

fn is_placed(faces: &[Decided<'_>], name: &str) -> bool {
    faces.iter().any(|face| face.name() == Some(name))
}

impl Votes<'_> {
    /// The pairs of a face and a name that have more votes than all other pairs with that face or that name.
    fn winners<'a>(&self, names: &'a [String], faces: &[Decided<'_>]) -> Vec<(usize, &'a String)> {
        let is_portrait = names.len() == 1 && faces.len() == 1;
        let mut pairs = Vec::new();
        for name in names.iter().filter(|name| !is_placed(faces, name)) {
            for (position, face) in faces
                .iter()
                .enumerate()
                .filter(|(_, face)| is_open(face, name))
            {
                let Some(cluster) = face.cluster() else {
                    continue;
                };
                let votes = self
                    .by_name
                    .get(&(cluster, name.as_str()))
                    .copied()
                    .unwrap_or(0);
                let all = self.by_cluster.get(&cluster).copied().unwrap_or(0);
                if votes * 2 > all && (votes > 1 || is_portrait) {
                    pairs.push((position, name, votes));
                }
            }
        }
        let mut by_face = HashMap::new();
        let mut by_name = HashMap::new();
        for &(position, name, votes) in &pairs {
            // The most votes, and how many pairs have them.
            for best in [
                by_face.entry(position).or_insert((0, 0)),
                by_name.entry(name).or_insert((0, 0)),
            ] {
                *best = if votes == best.0 {
                    (votes, best.1 + 1)
                } else {
                    (votes, 1).max(*best)
                };
            }
        }
        pairs.retain(|(position, name, votes)| {
            by_face[position] == (*votes, 1) && by_name[name] == (*votes, 1)
        });
        pairs
            .into_iter()
            .map(|(position, name, _)| (position, name))
            .collect()
    }
}
