//! The numbers by which faces and pictures are compared.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// A vector of length 1, stored in steps of 1/127. Whole numbers give the same results on every processor.
#[derive(
    Clone,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    derive_more::Deref,
)]
#[deref(forward)]
#[serde(from = "Vec<i8>", into = "Vec<i8>")]
pub struct Embedding(pub(crate) Arc<[i8]>);

const ONE: f32 = 127.0;

impl Embedding {
    /// The direction of a model's output.
    pub fn of(values: &[f32]) -> Embedding {
        Embedding(unit(values).map(step).collect())
    }

    /// The same, but stretched to use all steps. Only a [`Description`](crate::Description) can be compared with it.
    pub(crate) fn finely(values: &[f32]) -> Embedding {
        let largest = values.iter().fold(0.0, |most, one| one.abs().max(most));
        Embedding(values.iter().map(|one| step(one / largest)).collect())
    }

    /// Those of a video's frames, one after the other.
    pub fn of_frames(frames: &[Embedding]) -> Embedding {
        Embedding(frames.iter().flat_map(|one| &*one.0).copied().collect())
    }

    /// The cosine: 1 for the same direction, about 0 for unrelated ones.
    pub fn similarity(&self, other: &[i8]) -> f32 {
        let products = self
            .0
            .iter()
            .zip(other)
            .map(|(&a, &b)| i32::from(i16::from(a) * i16::from(b)));
        products.fold(0, i32::wrapping_add) as f32 / (ONE * ONE)
    }
}

fn step(value: f32) -> i8 {
    (value * ONE).round() as i8
}

/// The vector of length 1 in the same direction.
pub(crate) fn unit(values: &[f32]) -> impl Iterator<Item = f32> {
    let length = values.iter().map(|value| value * value).sum::<f32>().sqrt();
    values.iter().map(move |value| value / length)
}

impl From<Vec<i8>> for Embedding {
    fn from(values: Vec<i8>) -> Embedding {
        Embedding(values.into())
    }
}

impl From<Embedding> for Vec<i8> {
    fn from(embedding: Embedding) -> Vec<i8> {
        embedding.0.to_vec()
    }
}

/// The mean of embeddings. Its similarity with another mean is the average of all pairs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mean {
    sums: Vec<i32>,
    pub(crate) count: i32,
    pub(crate) value: Embedding,
}

impl Mean {
    /// Adds an embedding, or with `times` -1 takes it out again.
    pub(crate) fn add(&mut self, embedding: &Embedding, times: i32) {
        self.add_sums(
            embedding.0.iter().map(|&value| i32::from(value) * times),
            times,
        );
    }

    pub(crate) fn merge(&mut self, other: &Mean) {
        self.add_sums(other.sums.iter().copied(), other.count);
    }

    fn add_sums(&mut self, sums: impl ExactSizeIterator<Item = i32>, count: i32) {
        self.sums.resize(self.sums.len().max(sums.len()), 0);
        self.sums
            .iter_mut()
            .zip(sums)
            .for_each(|(sum, more)| *sum += more);
        self.count += count;
        let mean = |&sum: &i32| (2 * sum + self.count).div_euclid(2 * self.count.max(1)) as i8;
        self.value = Embedding(self.sums.iter().map(mean).collect());
    }
}
