//! Chooses the pictures that fit a description.

use std::sync::Arc;

use crate::{Embedding, ModelId};

/// The steps of 1 in a description. Whole numbers are multiplied several times as fast.
const ONE: f32 = 8192.0;

/// What a text means to a model.
#[derive(Clone, Debug, PartialEq)]
pub struct Description {
    /// The model. Only its embeddings can be compared.
    pub model: ModelId,
    values: Arc<[i16]>,
    /// A picture fits from this score on, plus this share of the best picture's score.
    cut_off: (f32, f32),
}

impl Description {
    pub(crate) fn new(
        model: ModelId,
        values: impl Iterator<Item = f32>,
        cut_off: (f32, f32),
    ) -> Description {
        Description {
            model,
            values: values.map(|value| (value * ONE).round() as i16).collect(),
            cut_off,
        }
    }

    /// How well a picture fits, or the best frame of a video.
    pub fn score(&self, embedding: &Embedding) -> f32 {
        let of_frame = |frame: &[i8]| {
            let products = frame.iter().zip(&*self.values);
            let products = products.map(|(&a, &b)| i32::from(a).wrapping_mul(i32::from(b)));
            let squares = frame.iter().map(|&a| i32::from(a) * i32::from(a));
            let length = (squares.fold(0, i32::wrapping_add).max(1) as f32).sqrt();
            products.fold(0, i32::wrapping_add) as f32 / (ONE * length)
        };
        let frames = embedding.0.chunks_exact(self.values.len().max(1));
        frames.map(of_frame).fold(f32::MIN, f32::max)
    }

    /// The positions of the pictures that fit, the best first.
    pub fn choose(&self, pictures: &[&Embedding]) -> Vec<usize> {
        let scores: Vec<_> = pictures.iter().map(|one| self.score(one)).collect();
        let best = scores.iter().copied().fold(0.0, f32::max);
        let least = self.cut_off.0 + self.cut_off.1 * best;
        let mut chosen: Vec<_> = (0..scores.len())
            .filter(|&at| scores[at] >= least)
            .collect();
        chosen.sort_by(|&one, &other| scores[other].total_cmp(&scores[one]));
        chosen
    }
}

#[cfg(test)]
mod tests {
    use super::{Description, Embedding, ModelId};

    fn picture(score: f32) -> Embedding {
        Embedding::finely(&[score, (1.0 - score * score).sqrt()])
    }

    fn description() -> Description {
        Description::new(ModelId([0; 8]), [1.0, 0.0].into_iter(), (0.2, 0.25))
    }

    #[test]
    fn a_weak_match_counts_only_while_there_is_no_strong_one() {
        let [none, weak, good, strong] = [0.1, 0.3, 0.5, 0.9].map(picture);
        assert_eq!(description().choose(&[&none]), [0; 0]);
        assert_eq!(description().choose(&[&none, &weak]), [1]);
        assert_eq!(
            description().choose(&[&none, &weak, &good, &strong]),
            [3, 2]
        );
    }

    #[test]
    fn the_best_frame_of_a_video_counts() {
        let video = Embedding::of_frames(&[picture(0.1), picture(0.6), picture(0.2)]);
        assert!((description().score(&video) - 0.6).abs() < 0.01);
    }
}
