//! Names things with a classifier for the 1,000 classes of ImageNet, and embeds pictures with its features.

use std::ops::RangeInclusive;
use std::path::Path;

use super::VisionError;
use super::network::{Network, Runtime};
use super::picture::{Channels, Picture, View};
use crate::{Embedding, things};

pub(super) const CLASSIFIER: &str = "classify.onnx";

const IMAGENET: Channels = Channels {
    is_bgr: false,
    mean: [123.675, 116.28, 103.53],
    deviation: [58.395, 57.12, 57.375],
};

/// The summed probability of a thing's classes from which it is named. `docs/models.md` has the measurements.
const THING_MIN: f32 = 0.7;
/// The classifier gets about as many pixels as a square with this side.
const PICTURE_PX: f32 = 256.0;
const EMBEDDING_LENGTH: usize = 256;

/// The side of the classifier's input for a face, and how many times as wide as the face it is.
const FACE_PX: usize = 128;
const FACE_MARGIN: f32 = 1.5;
/// Animals, and what statues and toys are taken for: pedestal, teddy bear and totem pole.
const NOT_PEOPLE: [RangeInclusive<usize>; 4] = [0..=397, 708..=708, 850..=850, 863..=863];
const NOT_PERSON_MIN: f32 = 0.5;

pub(super) struct Labeller(Network);

impl Labeller {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<Labeller, VisionError> {
        runtime.load(folder.join(CLASSIFIER)).map(Labeller)
    }

    /// With two sizes, because a model for one size cannot do the job.
    pub(super) fn try_out(&mut self) -> Result<(), VisionError> {
        self.classify(&Picture::grey(FACE_PX, FACE_PX))?;
        self.classify(&Picture::grey(96, 64)).map(drop)
    }

    /// The ids of the things in a picture, and its embedding.
    pub(super) fn label(
        &mut self,
        picture: &Picture,
    ) -> Result<(Vec<String>, Embedding), VisionError> {
        let stretch = (picture.width as f32 / picture.height as f32)
            .clamp(0.4, 2.5)
            .sqrt();
        let side = |side_px: f32| (side_px / 32.0).round() as usize * 32;
        let input = picture.resized(side(PICTURE_PX * stretch), side(PICTURE_PX / stretch))?;
        let (probabilities, features) = self.classify(&input)?;
        let found = things::with_classes()
            .filter(|(_, classes)| share(&probabilities, classes) >= THING_MIN);
        Ok((
            found.map(|(thing, _)| thing.id.to_owned()).collect(),
            projected(&features),
        ))
    }

    /// False if the face at this place is that of an animal, a statue or a toy.
    pub(super) fn may_be_person(
        &mut self,
        picture: &Picture,
        centre: [f32; 2],
        side: f32,
    ) -> Result<bool, VisionError> {
        let step = [side * FACE_MARGIN / FACE_PX as f32, 0.0];
        let (probabilities, _) =
            self.classify(&picture.cut(View { centre, step }, FACE_PX, FACE_PX))?;
        Ok(share(&probabilities, &NOT_PEOPLE) < NOT_PERSON_MIN)
    }

    /// The probability of each class, and the features.
    fn classify(&mut self, input: &Picture) -> Result<(Vec<f32>, Vec<f32>), VisionError> {
        let [logits, features] = self
            .0
            .run(input.tensor(IMAGENET, 1), ["logits", "features"])?;
        if logits.shape != [1, things::CLASSES] {
            return Err(self.0.wrong_shape(&logits));
        }
        let highest = logits.values.iter().copied().fold(f32::MIN, f32::max);
        let odds = || logits.values.iter().map(|logit| (logit - highest).exp());
        let sum: f32 = odds().sum();
        Ok((
            odds().map(|odds| odds / sum).collect(),
            self.0.vector(features)?,
        ))
    }
}

fn share(probabilities: &[f32], classes: &[RangeInclusive<usize>]) -> f32 {
    classes
        .iter()
        .flat_map(|range| &probabilities[range.clone()])
        .sum()
}

/// Multiplies by a fixed matrix of random signs, which keeps angles roughly the same. Features are never negative, so
/// their mean is subtracted first: otherwise all pictures would be similar.
fn projected(features: &[f32]) -> Embedding {
    let mean = features.iter().sum::<f32>() / features.len() as f32;
    let (mut sums, mut state) = ([0.0; EMBEDDING_LENGTH], 0);
    for feature in features {
        for sums in sums.chunks_mut(64) {
            let signs = split_mix(&mut state);
            for (bit, sum) in sums.iter_mut().enumerate() {
                *sum += if signs >> bit & 1 == 1 {
                    feature - mean
                } else {
                    mean - feature
                };
            }
        }
    }
    Embedding::of(&sums)
}

/// SplitMix64. Stored embeddings depend on these numbers, and a crate's may change with its version.
fn split_mix(state: &mut u64) -> u64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mixed = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ (mixed >> 31)
}
