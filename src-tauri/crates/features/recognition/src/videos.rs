//! Analyses a video from a few of its frames.
//!
//! A decision about a face names a rectangle. So that faces of different frames never share one, each frame counts as a
//! quarter of the picture. The preview does not show these faces, so a small picture of each is kept with the findings.

use kinfolio_catalog::{Adjustments, Area};
use kinfolio_pixels::preview;
use kinfolio_vision::{Embedding, Findings, Job, ModelId, Models, SAME_PERSON, VisionError};

use crate::people::square_around;

pub(crate) const FRAMES: u64 = 4;
const FACES_MAX: usize = 12;
const PORTRAIT_PX: u32 = 128;

/// The model that did the job, what it found in all frames, and a JPEG of each face.
pub(crate) fn analyse(
    models: &Models,
    job: Job,
    frames: &[Vec<u8>],
) -> Result<(ModelId, Findings, Vec<Vec<u8>>), VisionError> {
    let model = models.model(job)?;
    let mut faces = Vec::new();
    let mut embeddings = Vec::new();
    let mut things = Vec::new();
    for (number, jpeg) in frames.iter().enumerate() {
        let (_, findings) = models.analyse(job, jpeg)?;
        faces.extend(findings.faces.into_iter().map(|face| (face, number)));
        embeddings.extend(findings.embedding);
        things.extend(findings.things);
    }
    things.sort();
    things.dedup();
    let mut all = Findings {
        things,
        embedding: (!embeddings.is_empty()).then(|| Embedding::of_frames(&embeddings)),
        ..Findings::default()
    };
    let mut portraits = Vec::new();
    // Each person once, from the frame that shows them best.
    faces.sort_by_key(|(face, _)| std::cmp::Reverse(face.quality));
    for (mut face, number) in faces {
        let mut known = all.faces.iter();
        if all.faces.len() < FACES_MAX
            && !known.any(|other| other.embedding.similarity(&face.embedding) >= SAME_PERSON)
            && let Some(portrait) = portrait(&frames[number], face.area)
            && let Some(area) = in_quarter(face.area, number)
        {
            face.area = area;
            all.faces.push(face);
            portraits.push(portrait);
        }
    }
    Ok((model, all, portraits))
}

fn portrait(frame: &[u8], area: Area) -> Option<Vec<u8>> {
    let (width, height) = preview::jpeg_size(frame)?;
    let square = Adjustments {
        crop: square_around(area, (width as u32, height as u32)),
        ..Adjustments::default()
    };
    preview::adjusted(frame, square, PORTRAIT_PX).ok()
}

fn in_quarter(area: Area, frame: usize) -> Option<Area> {
    let [left, top, right, bottom] = area.shares();
    let column = (frame % 2) as f32;
    let row = (frame / 2) as f32;
    Area::from_shares(
        [left + column, top + row, right + column, bottom + row].map(|edge| edge / 2.0),
    )
}
