//! Names things with a classifier for the 1,000 classes of ImageNet, and embeds pictures with its features.
//!
//! It stays beside SigLIP 2 for three reasons. It comes with the packages, so things and "More like this" work without
//! a download. Stored searches and edits rely on its things, which are more precise. And it checks a face on a small
//! crop, where SigLIP 2 would need as long as for a whole photo. For "More like this", SigLIP 2 would be better: the
//! nearest picture answered the same search for 89 % of 79 pictures, and for 76 % with this model.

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

/// A thing is named if the summed probability of its classes is high enough in two runs of the classifier.
/// The second run gets a larger, mirrored picture.
///
/// The thresholds were chosen, and unreliable things removed, with 488 pictures. Of these, 101 got a tag, with 103
/// right tags and 9 wrong ones. Of 201 pictures that were looked at only afterwards, 60 got a tag, with 63 right and 3
/// wrong. Right and wrong are model-labelled: a language model judged contact sheets. With so few tags, the true
/// precision may be several points higher or lower.
///
/// The first set has public sample and test photos, such as those of Immich and `PhotoPrism`, and pictures from
/// Debian's packages of `GCompris`, OpenCV's examples, Palapeli and wallpapers. The second is from Tux Paint, Jigzo and
/// Xfce, and mostly shows single objects on white. Neither was taken from ImageNet.
const FIRST_RUN_MIN: f32 = 0.85;
const SECOND_RUN_MIN: f32 = 0.5;
/// In each run, the classifier gets about as many pixels as a square with this side.
const FIRST_RUN_PX: f32 = 256.0;
const SECOND_RUN_PX: f32 = 320.0;
/// "More like this" compares the classifier's 2,048 features, projected to this many numbers. Among the 488 pictures,
/// the median similarity of two is -0.01. Of all pairs, 95 % are below 0.20 and 99 % below 0.38.
const EMBEDDING_LENGTH: usize = 256;

/// The side of the classifier's input for a face, and how many times as wide as the face it is.
const FACE_PX: usize = 128;
const FACE_MARGIN: f32 = 1.5;
/// Animals, and the teddy bear. Apes (365 to 369) are not listed, because the classifier takes some people for them,
/// and nobody must be left out for that.
const ANIMALS: [RangeInclusive<usize>; 3] = [0..=364, 370..=397, 850..=850];
/// This and `STATUE_MIN` were chosen on the 24 usable faces in the 488 pictures: 19 people, 3 animals and 2 statues
/// (model-labelled). The check keeps exactly the people, and also all 400 ORL faces.
const ANIMAL_MIN: f32 = 0.7;
/// What statues are taken for: pedestal and totem pole.
const STATUES: [RangeInclusive<usize>; 2] = [708..=708, 863..=863];
const STATUE_MIN: f32 = 0.2;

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
        let (probabilities, features) = self.classify(&reduced(picture, FIRST_RUN_PX)?)?;
        let mut found: Vec<_> = things::with_classes().collect();
        found.retain(|(_, classes)| share(&probabilities, classes) >= FIRST_RUN_MIN);
        if !found.is_empty() {
            let (probabilities, _) = self.classify(&reduced(picture, SECOND_RUN_PX)?.mirrored())?;
            found.retain(|(_, classes)| share(&probabilities, classes) >= SECOND_RUN_MIN);
        }
        let ids = found.iter().map(|(thing, _)| thing.id.to_owned());
        Ok((ids.collect(), projected(&features)))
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
        Ok(share(&probabilities, &ANIMALS) < ANIMAL_MIN
            && share(&probabilities, &STATUES) < STATUE_MIN)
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

/// The whole picture with about `side_px` squared pixels, and sides that are multiples of 32.
fn reduced(picture: &Picture, side_px: f32) -> Result<Picture, VisionError> {
    let stretch = (picture.width as f32 / picture.height as f32)
        .clamp(0.4, 2.5)
        .sqrt();
    let rounded = |side_px: f32| (side_px / 32.0).round() as usize * 32;
    picture.resized(rounded(side_px * stretch), rounded(side_px / stretch))
}

fn share(probabilities: &[f32], classes: &[RangeInclusive<usize>]) -> f32 {
    classes
        .iter()
        .flat_map(|range| &probabilities[range.clone()])
        .sum()
}

/// Multiplies by a fixed matrix of random signs, which keeps angles roughly the same. What all features have in
/// common says nothing about the picture, and is subtracted first.
fn projected(features: &[f32]) -> Embedding {
    let mean = features.iter().sum::<f32>() / features.len() as f32;
    let mut sums = [0.0; EMBEDDING_LENGTH];
    let mut state = 0;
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

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{Labeller, Picture, Runtime};
    use crate::models::cached;

    /// The detector does not take this cat for a face, so the tests of whole jobs do not reach this check.
    #[test]
    fn system_the_face_of_a_cat_is_not_that_of_a_person() {
        let runtime =
            Runtime::find(&[cached("test-models")]).expect("run `scripts/install test-system`");
        let mut labeller = Labeller::load(&runtime, &cached("test-models/things")).unwrap();
        let mut may_be_person = |name: &str, centre, side| {
            let jpeg = fs::read(cached("test-pictures").join(name)).unwrap();
            labeller
                .may_be_person(&Picture::decode(&jpeg).unwrap(), centre, side)
                .unwrap()
        };
        assert!(!may_be_person("not-people/cat.jpg", [240.0, 160.0], 240.0));
        assert!(may_be_person("people/astronaut.jpg", [224.0, 120.0], 100.0));
    }
}
