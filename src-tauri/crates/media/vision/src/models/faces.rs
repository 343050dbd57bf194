//! Finds faces with YuNet, leaves out those that would group badly, and embeds the others with SFace.

use std::path::Path;

use kinfolio_metadata::Area;

use super::VisionError;
use super::labels::Labeller;
use super::network::{Network, Runtime};
use super::picture::{Channels, Picture, View};
use crate::{Embedding, FACES_MAX, Face};

pub(super) const DETECTOR: &str = "detect.onnx";
pub(super) const EMBEDDER: &str = "embed.onnx";

const BGR: Channels = Channels {
    is_bgr: true,
    mean: [0.0; 3],
    deviation: [1.0; 3],
};
const RGB: Channels = Channels {
    is_bgr: false,
    ..BGR
};

/// The detector's score from which something is a face.
const SCORE_MIN: f32 = 0.8;
/// Smaller faces do not group well. Measured as the side of a square of the same size.
const SIDE_PX_MIN: f32 = 32.0;
/// See [`sharpness`]. Below it, a face hardly resembles its own sharp picture.
/// Of 20 ORL faces about 150 pixels wide, a Gaussian blur with a radius of 3 pixels leaves all, one of 4 leaves 13, and
/// one of 6 none. At 6, the median similarity of a face with its sharp picture is 0.44, too low to group it.
const SHARPNESS_MIN: f32 = 0.45;
/// The detector misses faces that fill the picture, so it also gets a copy of this size.
const OVERVIEW_PX: usize = 320;
/// Two boxes that overlap by more per cent show the same face.
const OVERLAP_MAX: u32 = 30;
/// Most boxes that are looked at, which bounds the time for a picture.
const CANDIDATES_MAX: usize = FACES_MAX + 20;

/// The side of the embedder's input, and where it expects the eyes, the nose and the corners of the mouth.
const ALIGNED_PX: usize = 112;
const ALIGNED_POINTS: [[f32; 2]; 5] = [
    [38.29, 51.70],
    [73.53, 51.50],
    [56.03, 71.74],
    [41.55, 92.37],
    [70.73, 92.20],
];

/// The side of the detector's cells in each of its three grids, and its four outputs for each.
const STRIDES: [usize; 3] = [8, 16, 32];
const OUTPUTS: [&str; 12] = [
    "cls_8", "obj_8", "bbox_8", "kps_8", "cls_16", "obj_16", "bbox_16", "kps_16", "cls_32",
    "obj_32", "bbox_32", "kps_32",
];

pub(super) struct FaceFinder {
    detector: Network,
    embedder: Network,
    /// Tells animals and statues from people.
    labeller: Option<Labeller>,
}

/// What may be a face. Lengths are in pixels of the picture.
struct Candidate {
    score: f32,
    area: Area,
    centre: [f32; 2],
    side: f32,
    points: [[f32; 2]; 5],
}

impl FaceFinder {
    pub(super) fn load(
        runtime: &Runtime,
        folder: &Path,
        labeller: Option<Labeller>,
    ) -> Result<FaceFinder, VisionError> {
        Ok(FaceFinder {
            detector: runtime.load(folder.join(DETECTOR))?,
            embedder: runtime.load(folder.join(EMBEDDER))?,
            labeller,
        })
    }

    pub(super) fn try_out(&mut self) -> Result<(), VisionError> {
        self.candidates(&Picture::grey(OVERVIEW_PX + 32, 64))?;
        self.embed(&Picture::grey(ALIGNED_PX, ALIGNED_PX)).map(drop)
    }

    /// The largest first.
    pub(super) fn faces(&mut self, picture: &Picture) -> Result<Vec<Face>, VisionError> {
        let mut faces = Vec::new();
        for candidate in self.candidates(picture)? {
            let aligned = picture.cut(candidate.alignment(), ALIGNED_PX, ALIGNED_PX);
            let sharpness = sharpness(&aligned);
            if sharpness < SHARPNESS_MIN {
                continue;
            }
            if let Some(labeller) = &mut self.labeller
                && !labeller.may_be_person(picture, candidate.centre, candidate.side)?
            {
                continue;
            }
            faces.push(Face {
                area: candidate.area,
                quality: candidate.quality(sharpness),
                embedding: self.embed(&aligned)?,
            });
            if faces.len() == FACES_MAX {
                break;
            }
        }
        Ok(faces)
    }

    fn embed(&mut self, aligned: &Picture) -> Result<Embedding, VisionError> {
        let name = self.embedder.output(&[]);
        let [output] = self.embedder.run(aligned.tensor(RGB, 1), [&name])?;
        // The similarity from which faces are one person is only known for SFace, which gives 128 numbers.
        match output.shape[..] {
            [1, 128] => Ok(Embedding::of(&output.values)),
            _ => Err(self.embedder.wrong_shape(&output)),
        }
    }

    /// One for each face that is large enough, the largest first.
    fn candidates(&mut self, picture: &Picture) -> Result<Vec<Candidate>, VisionError> {
        let mut found = self.detect(picture, picture)?;
        if picture.width.max(picture.height) > OVERVIEW_PX {
            found.extend(self.detect(&picture.fitted(OVERVIEW_PX)?, picture)?);
        }
        found.sort_by(|a, b| b.score.total_cmp(&a.score));
        let mut kept: Vec<Candidate> = Vec::new();
        for candidate in found {
            if kept
                .iter()
                .all(|better| better.area.overlap(candidate.area) <= OVERLAP_MAX)
            {
                kept.push(candidate);
            }
        }
        kept.retain(|candidate| candidate.side >= SIDE_PX_MIN);
        kept.sort_by_key(|candidate| std::cmp::Reverse(candidate.area.size()));
        kept.truncate(CANDIDATES_MAX);
        Ok(kept)
    }

    /// All boxes in `shown`, which is `picture` or a smaller copy of it.
    fn detect(
        &mut self,
        shown: &Picture,
        picture: &Picture,
    ) -> Result<Vec<Candidate>, VisionError> {
        let input = shown.tensor(BGR, 32);
        let rows_px = input.shape[2];
        let columns_px = input.shape[3];
        let outputs = self.detector.run(input, OUTPUTS)?;
        let width = picture.width as f32;
        let height = picture.height as f32;
        let mut found = Vec::new();
        for (stride, outputs) in STRIDES.into_iter().zip(outputs.as_chunks::<4>().0) {
            let columns = columns_px / stride;
            let cells = columns_px / stride * (rows_px / stride);
            let mut expected = outputs.iter().zip([1, 1, 4, 10]);
            if let Some((output, _)) =
                expected.find(|(output, each)| output.values.len() != cells * each)
            {
                return Err(self.detector.wrong_shape(output));
            }
            let [class, object, boxes, points] = outputs.each_ref().map(|output| &output.values);
            let scale = [width / shown.width as f32, height / shown.height as f32]
                .map(|scale| scale * stride as f32);
            for cell in 0..cells {
                let score = (class[cell].clamp(0.0, 1.0) * object[cell].clamp(0.0, 1.0)).sqrt();
                if score < SCORE_MIN {
                    continue;
                }
                let column = (cell % columns) as f32;
                let row = (cell / columns) as f32;
                let point = |offset: &[f32]| {
                    [
                        (column + offset[0]) * scale[0],
                        (row + offset[1]) * scale[1],
                    ]
                };
                let [x, y] = point(&boxes[cell * 4..]);
                let [half_x, half_y] =
                    [0, 1].map(|axis| boxes[cell * 4 + 2 + axis].exp() * scale[axis] / 2.0);
                let edges = [
                    (x - half_x) / width,
                    (y - half_y) / height,
                    (x + half_x) / width,
                    (y + half_y) / height,
                ];
                found.extend(Area::from_shares(edges).map(|area| Candidate {
                    score,
                    area,
                    centre: [x, y],
                    side: 2.0 * (half_x * half_y).sqrt(),
                    points: std::array::from_fn(|number| point(&points[cell * 10 + number * 2..])),
                }));
            }
        }
        Ok(found)
    }
}

impl Candidate {
    /// The view that brings the five points nearest to [`ALIGNED_POINTS`], by least squares.
    fn alignment(&self) -> View {
        let mean = |points: &[[f32; 2]; 5]| {
            [0, 1].map(|axis| points.iter().map(|point| point[axis]).sum::<f32>() / 5.0)
        };
        let from = mean(&self.points);
        let to = mean(&ALIGNED_POINTS);
        let mut dot = 0.0;
        let mut cross = 0.0;
        let mut spread = 0.0;
        for (found, wanted) in self.points.iter().zip(ALIGNED_POINTS) {
            let found = [found[0] - from[0], found[1] - from[1]];
            let wanted = [wanted[0] - to[0], wanted[1] - to[1]];
            dot += wanted[0] * found[0] + wanted[1] * found[1];
            cross += wanted[0] * found[1] - wanted[1] * found[0];
            spread += found[0] * found[0] + found[1] * found[1];
        }
        let [along, across] = [dot, cross].map(|part| part * spread / (dot * dot + cross * cross));
        let [x, y] = to.map(|position| ALIGNED_PX as f32 / 2.0 - position);
        View {
            centre: [
                from[0] + x * along - y * across,
                from[1] + x * across + y * along,
            ],
            step: [along, across],
        }
    }

    /// High for a face that is certain, large, sharp and turned to the camera.
    fn quality(&self, sharpness: f32) -> u8 {
        let [one_eye, other_eye, nose, ..] = self.points;
        let [one, other] =
            [one_eye, other_eye].map(|eye| (eye[0] - nose[0]).hypot(eye[1] - nose[1]));
        let frontal = one.min(other) / one.max(other);
        let large = (self.side / 160.0).min(1.0).sqrt();
        let sharp = sharpness.min(1.0);
        (255.0 * self.score * frontal * large * sharp) as u8
    }
}

/// The strength of fine detail in the middle of an aligned face, relative to its contrast. It is measured at a third
/// of the size, where small faces are as sharp as large ones and noise matters little.
fn sharpness(aligned: &Picture) -> f32 {
    const SIDE: usize = 26;
    let middle = aligned.cut(
        View {
            centre: [56.0, 68.0],
            step: [3.0, 0.0],
        },
        SIDE,
        SIDE,
    );
    let pixels = middle.rgb.as_chunks::<3>().0.iter();
    let grey: Vec<f32> = pixels
        .map(|pixel| pixel.iter().copied().map(f32::from).sum())
        .collect();
    let inner = (1..SIDE - 1).flat_map(|y| (1..SIDE - 1).map(move |x| y * SIDE + x));
    let laplacian = |at: usize| {
        4.0 * grey[at] - grey[at - 1] - grey[at + 1] - grey[at - SIDE] - grey[at + SIDE]
    };
    deviation(&inner.map(laplacian).collect::<Vec<_>>()) / deviation(&grey).max(1.0)
}

fn deviation(values: &[f32]) -> f32 {
    let mean = values.iter().sum::<f32>() / values.len() as f32;
    (values
        .iter()
        .map(|value| (value - mean).powi(2))
        .sum::<f32>()
        / values.len() as f32)
        .sqrt()
}
