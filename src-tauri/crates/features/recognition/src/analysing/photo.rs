//! Runs one job on one photo or video, and stores the findings. The worker in [`analysing`](super) calls [`analyse`]
//! for each photo of its share.
//!
//! A photo is analysed from its large preview, and a video from a few frames. If another file with the same picture has
//! findings already, such as the version from before a program added a tag, those are copied instead.

use std::sync::Arc;

use kinfolio_catalog::{Adjustments, FileHash, Kind, PhotoFile, View};
use kinfolio_core::error::{Code, Result};
use kinfolio_core::stores::Stores;
use kinfolio_environment::now_ms;
use kinfolio_pixels::preview;
use kinfolio_replication::reading;
use kinfolio_stores::PreviewSize;
use kinfolio_vision::{Findings, Job, ModelId, Models, VisionError};

use super::attempts::Attempts;
use crate::store::Record;
use crate::switches::orientation;
use crate::{Recognizer, videos};

/// The model that did a job, what it found, and for a video a JPEG of each face.
type Analysed = (ModelId, Findings, Vec<Vec<u8>>);

/// Returns whether the photo now has findings for `job`. If not, the caller tries it again later. An error, such as a
/// full disk, is not about this photo, and fails the whole round.
pub(super) async fn analyse(
    recognizer: &Recognizer,
    attempts: &Arc<Attempts>,
    job: Job,
    photo: FileHash,
) -> Result<bool> {
    let preview = reading::available_preview(&recognizer.replication, photo, PreviewSize::Large);
    let jpeg = match preview.await {
        Ok(jpeg) => jpeg,
        Err(error) if matches!(error.code(), Code::DiskFull | Code::Unavailable) => {
            return Err(error);
        }
        Err(_) => return Ok(false),
    };
    let (here, attempts) = (recognizer.clone(), Arc::clone(attempts));
    let work = move || {
        let view = here.projection().view();
        let Some(file) = view.photo(&photo)? else {
            return Ok(false);
        };
        let known = findings_of_same_picture(&here, &view, job, &file)?;
        // An old view keeps the catalogue from reusing its pages, and a model can take seconds.
        drop(view);
        if let Some(known) = known {
            return store_findings(&here, job, &file, known).map(|()| true);
        }
        let Some(analysed) = attempt(&here, &attempts, job, &file, &jpeg) else {
            return Ok(false);
        };
        store_findings(&here, job, &file, analysed)?;
        attempts.forget(job, photo);
        *here.state.activity.lock().processed.entry(job).or_default() += 1;
        Ok(true)
    };
    recognizer.tasks().blocking(work).await
}

/// The findings of another file with the same picture, if there are any that fit `file`.
fn findings_of_same_picture(
    recognizer: &Recognizer,
    view: &View,
    job: Job,
    file: &PhotoFile,
) -> Result<Option<Analysed>> {
    let state = &recognizer.state;
    let Ok(model) = state.models.model(job) else {
        return Ok(None);
    };
    // A program can rotate a photo or a video without changing its picture data. The faces are elsewhere then.
    let is_drawn_alike = |other: PhotoFile| {
        let pictures = other.metadata.picture().zip(file.metadata.picture());
        pictures.is_some_and(|(one, other)| one.is_drawn_like(other))
            && other.metadata.orientation == file.metadata.orientation
    };
    // These jobs always give an embedding, unless the other file's preview was damaged or it was given up.
    let needs_embedding = matches!(job, Job::Things | Job::Scenes);
    for other in view.with_picture_of(&file.id)? {
        if other != file.id
            && let Some(record) = state.store.record(job, model, &other)?
            && (record.findings.embedding.is_some() || !needs_embedding)
            && record.turns == file.adjustments.turns
            && view.photo(&other)?.is_some_and(is_drawn_alike)
        {
            return Ok(Some((model, record.findings, record.portraits.into())));
        }
    }
    Ok(None)
}

/// Runs the models, and counts the attempt. A photo that cannot be analysed gets empty findings, so that no device
/// tries it for ever. Returns `None` if the photo should be tried again later.
fn attempt(
    recognizer: &Recognizer,
    attempts: &Attempts,
    job: Job,
    file: &PhotoFile,
    jpeg: &[u8],
) -> Option<Analysed> {
    let models = &recognizer.state.models;
    let empty_findings = || Some((models.model(job).ok()?, Findings::default(), Vec::new()));
    let photo = file.id;
    // Before a photo gets another attempt, check the model on a harmless picture. If the device cannot run the model at
    // all, for lack of memory for example, the process ends here, and that counts against no photo. Otherwise such a
    // device would give up one photo after another for the whole household.
    if attempts.is_suspect(job, photo) {
        models.try_out(job).ok()?;
    }
    if !attempts.begin(job, photo) {
        tracing::warn!(%photo, job = job.name(), "a photo is not analysed, because the model keeps failing on it");
        return empty_findings();
    }
    let result = match file.metadata.kind {
        Kind::Video => videos::analyse(models, job, &frames(recognizer.stores(), file, jpeg)),
        _ => analyse_picture(models, job, jpeg, file.adjustments.turns)
            .map(|(model, findings)| (model, findings, Vec::new())),
    };
    match result {
        Err(VisionError::FailsOnPicture(_)) => attempts.fail(job, photo),
        _ => attempts.forget(job, photo),
    }
    match result {
        Ok(analysed) => Some(analysed),
        // The picture cannot be decoded, and trying again would not change that.
        Err(VisionError::Picture(_)) => empty_findings(),
        Err(error) => {
            tracing::debug!(%photo, %error, "a photo was not analysed");
            None
        }
    }
}

/// Stores findings as a record that replaces any earlier record for this photo, job and model.
fn store_findings(
    recognizer: &Recognizer,
    job: Job,
    file: &PhotoFile,
    analysed: Analysed,
) -> Result<()> {
    let store = &recognizer.state.store;
    let (model, findings, portraits) = analysed;
    let attempt = store
        .contents()?
        .get(job, model, &file.id)
        .map_or(0, |before| before.attempt + 1);
    store.add(vec![Record {
        photo: file.id,
        job,
        model,
        turns: file.adjustments.turns,
        attempt,
        made: (now_ms(), recognizer.device().0),
        findings,
        portraits: portraits.into(),
    }])
}

/// Analyses a still picture as people have rotated it. The faces' rectangles are turned back afterwards, so that they
/// refer to the stored picture and stay valid if it is rotated again.
fn analyse_picture(
    models: &Models,
    job: Job,
    jpeg: &[u8],
    turns: u8,
) -> Result<(ModelId, Findings), VisionError> {
    // Models find nothing in a scan that lies on its side.
    let turned = Adjustments {
        turns,
        ..Adjustments::default()
    };
    let turned = (turns > 0).then(|| preview::adjusted(jpeg, turned, PreviewSize::Large.px()).ok());
    let (model, mut findings) = models.analyse(job, turned.flatten().as_deref().unwrap_or(jpeg))?;
    for face in &mut findings.faces {
        face.area = face.area.stored(orientation(turns));
    }
    Ok((model, findings))
}

/// Some frames of a video, or else its preview.
fn frames(stores: &Stores, video: &PhotoFile, preview: &[u8]) -> Vec<Vec<u8>> {
    let path = stores.originals.path(&video.id);
    let frames = video
        .metadata
        .duration_ms
        .map(|ms| stores.previews.frames(&path, ms, videos::FRAMES));
    frames
        .filter(|frames| !frames.is_empty())
        .unwrap_or_else(|| vec![preview.to_vec()])
}
