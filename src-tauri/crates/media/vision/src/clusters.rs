//! Clusters faces by average linkage, without regard to what people have decided.
//!
//! The result depends only on the list of faces. A face joins the cluster that it resembles most, and then similar
//! clusters are merged. The first step is kept, so a list that begins like the last one costs only its new part.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use kinfolio_metadata::FileHash;

use crate::embedding::{Embedding, Mean};

/// The average similarity from which faces count as one person. `make bench` shows what other values do.
/// At 0.45 and 0.5, the 400 ORL faces are grouped without an error. From 0.4 down, groups mix people, and from 0.55 up,
/// people are split. dlib, with its HOG detector, its ResNet and Chinese whispers, does best at a distance of 0.5.
pub const SAME_PERSON: f32 = 0.5;

/// A face is compared with this many faces that resemble no other, the latest ones. Most are passers-by.
const SINGLES_COMPARED: usize = 5_000;

/// The clusters of the latest list of faces.
#[derive(Debug)]
pub struct Clusters {
    threshold: f32,
    /// Each face with the position of its mean.
    faces: Vec<(FileHash, Embedding, usize)>,
    means: Vec<Mean>,
}

impl Default for Clusters {
    fn default() -> Clusters {
        Clusters::with_threshold(SAME_PERSON)
    }
}

impl Clusters {
    /// With another similarity than the default.
    pub fn with_threshold(threshold: f32) -> Clusters {
        Clusters {
            threshold,
            faces: Vec::new(),
            means: Vec::new(),
        }
    }

    /// The result of the first step: a fingerprint of each face, with a number.
    pub fn progress(&self) -> Vec<(u64, usize)> {
        self.faces
            .iter()
            .map(|(photo, embedding, mean)| (self.fingerprint(photo, embedding), *mean))
            .collect()
    }

    /// Takes over the [progress](Clusters::progress) of an earlier process, as far as it fits the list.
    pub fn resume(&mut self, progress: &[(u64, usize)], faces: &[(FileHash, Embedding)]) {
        *self = Clusters::with_threshold(self.threshold);
        for (&(fingerprint, mean), (photo, embedding)) in progress.iter().zip(faces) {
            if fingerprint != self.fingerprint(photo, embedding) || mean > self.means.len() {
                return;
            }
            self.push(*photo, embedding, mean);
        }
    }

    fn fingerprint(&self, photo: &FileHash, embedding: &Embedding) -> u64 {
        let mut hasher = DefaultHasher::new();
        (
            self.threshold.to_bits(),
            SINGLES_COMPARED,
            photo.0,
            &embedding.0,
        )
            .hash(&mut hasher);
        hasher.finish()
    }

    fn push(&mut self, photo: FileHash, embedding: &Embedding, mean: usize) {
        if mean == self.means.len() {
            self.means.push(Mean::default());
        }
        self.means[mean].add(embedding, 1);
        self.faces.push((photo, embedding.clone(), mean));
    }

    /// The number of each face's cluster. The faces of a photo must follow each other. They are never in one cluster.
    pub fn of(&mut self, faces: &[(FileHash, Embedding)]) -> Vec<usize> {
        let pairs = self.faces.iter().zip(faces);
        let kept = pairs
            .take_while(|(old, new)| old.0 == new.0 && old.1 == new.1)
            .count();
        for (_, embedding, mean) in self.faces.drain(kept..) {
            self.means[mean].add(&embedding, -1);
        }
        self.means.retain(|mean| mean.count > 0);
        for (photo, embedding) in &faces[kept..] {
            self.push(
                *photo,
                embedding,
                self.nearest(photo, embedding).unwrap_or(self.means.len()),
            );
        }
        let merged = self.merged();
        self.faces
            .iter()
            .map(|(_, _, mean)| merged[*mean])
            .collect()
    }

    fn nearest(&self, photo: &FileHash, embedding: &Embedding) -> Option<usize> {
        let of_photo = self.faces.iter().rev().take_while(|face| face.0 == *photo);
        let taken: Vec<usize> = of_photo.map(|face| face.2).collect();
        let mut best = (self.threshold, None);
        let mut singles = 0;
        for (position, mean) in self.means.iter().enumerate().rev() {
            singles += usize::from(mean.count == 1);
            if mean.count > 1 || singles <= SINGLES_COMPARED {
                let similarity = mean.value.similarity(embedding);
                if similarity >= best.0 && !taken.contains(&position) {
                    best = (similarity, Some(position));
                }
            }
        }
        best.1
    }

    /// For each mean, the first one that it is merged with. The most similar pairs are merged first.
    fn merged(&self) -> Vec<usize> {
        let several: Vec<usize> = (0..self.means.len())
            .filter(|&one| self.means[one].count > 1)
            .collect();
        let mut pairs = Vec::new();
        for (position, &one) in several.iter().enumerate() {
            for &other in &several[..position] {
                let similarity = self.means[one].value.similarity(&self.means[other].value);
                if similarity >= self.threshold {
                    pairs.push((similarity, other, one));
                }
            }
        }
        pairs.sort_by(|a, b| b.0.total_cmp(&a.0));
        let mut photos = vec![HashSet::new(); self.means.len()];
        for (photo, _, mean) in self
            .faces
            .iter()
            .filter(|face| self.means[face.2].count > 1)
        {
            photos[*mean].insert(photo);
        }
        let mut means = self.means.clone();
        let mut into = (0..self.means.len()).collect::<Vec<_>>();
        for (_, one, other) in pairs {
            let one = root(&into, one);
            let other = root(&into, other);
            let first = one.min(other);
            let second = one.max(other);
            let is_similar = means[first].value.similarity(&means[second].value) >= self.threshold;
            if first != second && is_similar && photos[first].is_disjoint(&photos[second]) {
                let mean = std::mem::take(&mut means[second]);
                let of_second = std::mem::take(&mut photos[second]);
                means[first].merge(&mean);
                photos[first].extend(of_second);
                into[second] = first;
            }
        }
        (0..into.len()).map(|one| root(&into, one)).collect()
    }
}

fn root(into: &[usize], mut one: usize) -> usize {
    while into[one] != one {
        one = into[one];
    }
    one
}

#[cfg(test)]
pub(crate) mod tests {
    use super::{Clusters, Embedding, FileHash};

    /// A face of a generated person. Two of the same person have a similarity of about 0.7.
    pub(crate) fn face(person: u64, noise: &mut fastrand::Rng) -> Embedding {
        let mut looks = fastrand::Rng::with_seed(person);
        let values = (0..128).map(|_| looks.f32() - 0.5 + (noise.f32() - 0.5) * 0.65);
        Embedding::of(&values.collect::<Vec<_>>())
    }

    pub(crate) fn photo(number: usize) -> FileHash {
        let mut id = [0; 32];
        id[..8].copy_from_slice(&(number as u64).to_be_bytes());
        FileHash(id)
    }

    #[test]
    fn the_result_does_not_depend_on_earlier_lists() {
        for seed in 0..50 {
            let mut random = fastrand::Rng::with_seed(seed);
            let mut faces = Vec::new();
            let mut kept = Clusters::with_threshold(0.68);
            for number in 0..60 {
                let new = (photo(number), face(random.u64(..5), &mut random));
                faces.insert(random.usize(..=faces.len()), new);
                if random.u8(..10) == 0 {
                    kept.resume(&kept.progress(), &faces);
                }
                if random.u8(..5) == 0 {
                    faces.remove(random.usize(..faces.len()));
                }
                assert_eq!(
                    kept.of(&faces),
                    Clusters::with_threshold(0.68).of(&faces),
                    "seed {seed}"
                );
            }
        }
    }

    #[test]
    fn each_person_gets_one_cluster() {
        let mut random = fastrand::Rng::with_seed(1);
        let faces: Vec<_> = (0..200)
            .map(|one| (photo(one), face(one as u64 % 10, &mut random)))
            .collect();
        assert_eq!(
            Clusters::default().of(&faces),
            (0..200).map(|one| one % 10).collect::<Vec<_>>()
        );
    }

    #[test]
    fn twins_in_one_photo_are_two_people() {
        let mut random = fastrand::Rng::with_seed(1);
        let faces: Vec<_> = (0..20)
            .map(|one| (photo(one / 2), face(7, &mut random)))
            .collect();
        let clusters = Clusters::default().of(&faces);
        assert!(
            clusters.chunks(2).all(|pair| pair[0] != pair[1]),
            "{clusters:?}"
        );
    }
}
