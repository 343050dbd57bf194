//! Analyses a video from a few of its frames, and merges their findings into one result.
//!
//! A decision about a face names a rectangle in the photo. Anna in the first frame and Ben in the last can be in the
//! same rectangle, and naming one would then name both. So the frames are treated as a grid of two by two, in which
//! each face has a rectangle of its own.
//!
//! The video's preview does not show these faces, so a small JPEG of each face, its *portrait*, is stored with the
//! findings.

use kinfolio_catalog::{Adjustments, Area};
use kinfolio_pixels::preview;
use kinfolio_vision::{Embedding, Findings, Job, ModelId, Models, SAME_PERSON, VisionError};

use crate::people::square_around;

/// How many frames are analysed. [`in_quarter`] has room for four.
pub(crate) const FRAMES: u64 = 4;
/// A video keeps at most this many faces.
const FACES_MAX: usize = 12;
/// The edge of a portrait in pixels.
const PORTRAIT_PX: u32 = 128;

/// Runs `job` on `frames`, which are JPEGs. Returns the model, the merged findings, and a portrait for each of their
/// faces, in the same order.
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
    let mut merged = Findings {
        things,
        embedding: (!embeddings.is_empty()).then(|| Embedding::of_frames(&embeddings)),
        ..Findings::default()
    };
    let mut portraits = Vec::new();
    // Keep each person once, from the frame that shows them best.
    faces.sort_by_key(|(face, _)| std::cmp::Reverse(face.quality));
    for (mut face, number) in faces {
        let mut known = merged.faces.iter();
        if merged.faces.len() < FACES_MAX
            && !known.any(|other| other.embedding.similarity(&face.embedding) >= SAME_PERSON)
            && let Some(portrait) = portrait(&frames[number], face.area)
            && let Some(area) = in_quarter(face.area, number)
        {
            face.area = area;
            merged.faces.push(face);
            portraits.push(portrait);
        }
    }
    assert_eq!(
        merged.faces.len(),
        portraits.len(),
        "portraits are matched to faces by their index"
    );
    Ok((model, merged, portraits))
}

/// A square JPEG of the face at `area` in `frame`.
fn portrait(frame: &[u8], area: Area) -> Option<Vec<u8>> {
    let (width, height) = preview::jpeg_size(frame)?;
    let square = Adjustments {
        crop: square_around(area, (width as u32, height as u32)),
        ..Adjustments::default()
    };
    preview::adjusted(frame, square, PORTRAIT_PX).ok()
}

/// Moves `area` into the quarter of the picture that stands for the frame with this index.
fn in_quarter(area: Area, frame: usize) -> Option<Area> {
    let [left, top, right, bottom] = area.shares();
    let column = (frame % 2) as f32;
    let row = (frame / 2) as f32;
    Area::from_shares(
        [left + column, top + row, right + column, bottom + row].map(|edge| edge / 2.0),
    )
}
