//! Chooses the pictures that fit a description.
//!
//! Each search reads the embeddings of pictures from the file of findings, on up to four cores. For 100,000 photos,
//! keeping them in memory would cost 120 MB all day.

use std::sync::Arc;

use fearless_simd::prelude::*;
use fearless_simd::{Level, dispatch, i8x32, i16x16, i32x8};

use crate::ModelId;

/// The steps of 1 in a description. Whole numbers are multiplied several times as fast.
const ONE: f32 = 8192.0;

/// What a text means to a model.
#[derive(Clone, Debug, PartialEq)]
pub struct Description {
    /// The model. Only its embeddings can be compared.
    pub model: ModelId,
    values: Arc<[i16]>,
    cut_off: CutOff,
}

/// A picture fits if it reaches a share of the best picture's score. That score is kept between two limits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct CutOff {
    pub(crate) share: f32,
    /// If nothing fits, the best picture is a wrong one too.
    pub(crate) least: f32,
    /// One outstanding picture must not hide the good ones.
    pub(crate) most: f32,
    /// The score that counts where other pictures must make no difference.
    pub(crate) fixed: f32,
}

impl CutOff {
    pub(crate) fn at(score: f32) -> CutOff {
        CutOff {
            share: 0.0,
            least: score,
            most: score,
            fixed: score,
        }
    }
}

impl Description {
    pub(crate) fn new(
        model: ModelId,
        values: impl Iterator<Item = f32>,
        cut_off: CutOff,
    ) -> Description {
        Description {
            model,
            values: values.map(|value| (value * ONE).round() as i16).collect(),
            cut_off,
        }
    }

    /// How well a picture fits, or the best frame of a video.
    pub fn score(&self, embedding: &[i8]) -> f32 {
        let mut best = f32::MIN;
        for frame in embedding.chunks_exact(self.values.len().max(1)) {
            let (product, square) =
                dispatch!(Level::new(), simd => products(simd, frame, &self.values));
            best = best.max(product as f32 / (ONE * (square.max(1) as f32).sqrt()));
        }
        best
    }

    /// The score from which a picture fits, if the best one has this score.
    pub fn cut_off(&self, best: f32) -> f32 {
        let CutOff {
            share, least, most, ..
        } = self.cut_off;
        (share * best).min(most).max(least)
    }

    /// The score from which a picture fits, whatever the others are.
    pub fn fixed_cut_off(&self) -> f32 {
        self.cut_off.fixed
    }
}

/// The products of a frame with a description and with itself. The compiler does not find the instruction that
/// multiplies and adds pairs, which is several times as fast.
#[inline(always)]
#[expect(
    clippy::inline_always,
    reason = "it is compiled once for each set of instructions"
)]
fn products<S: Simd>(simd: S, frame: &[i8], description: &[i16]) -> (i32, i32) {
    let (frame, frame_rest) = frame.as_chunks::<32>();
    let (description, description_rest) = description.as_chunks::<32>();
    let mut sums = [i32x8::splat(simd, 0); 2];
    for (own, other) in frame.iter().zip(description) {
        let (low, high) = i8x32::from_slice(simd, own).widen();
        for (own, other) in [(low, &other[..16]), (high, &other[16..])] {
            sums[0] += own.pairwise_dot_product(i16x16::from_slice(simd, other));
            sums[1] += own.pairwise_dot_product(own);
        }
    }
    let [mut product, mut square] =
        sums.map(|lanes| lanes.iter().copied().fold(0, i32::wrapping_add));
    for (&own, &other) in frame_rest.iter().zip(description_rest) {
        product = product.wrapping_add(i32::from(own) * i32::from(other));
        square = square.wrapping_add(i32::from(own) * i32::from(own));
    }
    (product, square)
}

#[cfg(test)]
mod tests {
    use super::{CutOff, Description, ModelId};
    use crate::Embedding;

    fn picture(score: f32) -> Embedding {
        Embedding::finely(&[score, (1.0 - score * score).sqrt()])
    }

    fn description() -> Description {
        let cut_off = CutOff {
            share: 0.5,
            least: 0.2,
            most: 0.4,
            fixed: 0.25,
        };
        Description::new(ModelId([0; 8]), [1.0, 0.0].into_iter(), cut_off)
    }

    #[test]
    fn the_cut_off_follows_the_best_picture_within_its_limits() {
        let percent = |best| (description().cut_off(best) * 100.0).round() as u32;
        assert_eq!([0.3, 0.6, 1.0].map(percent), [20, 30, 40]);
    }

    #[test]
    fn every_value_counts_at_any_length() {
        for length in [31, 32, 75] {
            for at in 0..length {
                let text = (0..length).map(|one| (one as f32 - 40.0) / 64.0);
                let description = Description::new(ModelId([0; 8]), text, CutOff::at(0.0));
                let mut picture = vec![0; length];
                picture[at] = i8::MIN;
                assert_eq!(description.score(&picture), (40.0 - at as f32) / 64.0);
            }
        }
    }

    #[test]
    fn the_best_frame_of_a_video_counts() {
        let video = Embedding::of_frames(&[picture(0.1), picture(0.6), picture(0.2)]);
        assert!((description().score(&video) - 0.6).abs() < 0.01);
    }
}
