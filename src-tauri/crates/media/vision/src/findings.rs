//! What the models find in one picture. Devices store and exchange these values, so their order of fields is a format.

use kinfolio_metadata::Area;
use serde::{Deserialize, Serialize};

use crate::{Embedding, Job, published};

/// Most faces of one photo. The largest are kept.
pub const FACES_MAX: usize = 100;

/// The start of a hash of a job's model files. Only embeddings of one model can be compared.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    derive_more::Display,
)]
#[display("{:016x}", u64::from_be_bytes(*_0))]
pub struct ModelId(pub [u8; 8]);

impl ModelId {
    /// That of the built-in model for [`Job::Scenes`]. A device knows it without having the model.
    pub fn built_in() -> ModelId {
        // Raise it when a change to the code makes earlier findings outdated.
        const REVISION: u8 = 1;
        let mix = |id: [u8; 8], file: &published::Published| {
            std::array::from_fn(|at| id[at] ^ file.sha256[at])
        };
        ModelId(published::of(Job::Scenes).fold([REVISION; 8], mix))
    }
}

/// A human face.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Face {
    /// Where it is.
    pub area: Area,
    /// From 0 to 255: how well it would do as a cover.
    pub quality: u8,
    /// What it looks like.
    pub embedding: Embedding,
}

/// The result of one job for one picture. The parts of other jobs are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Findings {
    /// [`Job::Faces`]: at most [`FACES_MAX`], the largest first.
    pub faces: Vec<Face>,
    /// [`Job::Things`] and the built-in model for [`Job::Scenes`]: the ids of [`Thing`](crate::things::Thing)s.
    pub things: Vec<String>,
    /// [`Job::Things`] and [`Job::Scenes`]: what the whole picture looks like.
    pub embedding: Option<Embedding>,
    /// [`Job::Text`]: the lines in reading order.
    pub text: String,
}
