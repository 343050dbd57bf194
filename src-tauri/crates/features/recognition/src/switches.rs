//! Which kinds of recognition the household has switched on.

use kinfolio_catalog::people::{Recognition, RecognitionChange};
use kinfolio_catalog::{FeatureLevel, SettingsChange};
use kinfolio_core::error::Result;
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_core::writing::submit::record_settings;
use kinfolio_vision::Job;

use crate::Recognizer;

/// The EXIF orientation that turns a picture by these quarters.
pub(crate) fn orientation(turns: u8) -> u8 {
    [1, 6, 3, 8][usize::from(turns % 4)]
}

/// The order in which the jobs are done. People search for faces and descriptions first.
pub(crate) const MOST_WANTED_FIRST: [Job; 4] = [Job::Faces, Job::Scenes, Job::Things, Job::Text];

/// The jobs that are switched on. This list is stored with the cursors, so another order would copy all findings again.
pub(crate) fn jobs(on: Recognition) -> Vec<Job> {
    let jobs = [
        (Job::Faces, on.faces),
        (Job::Things, on.things),
        (Job::Scenes, on.things),
        (Job::Text, on.text),
    ];
    jobs.into_iter()
        .filter_map(|(job, is_on)| is_on.then_some(job))
        .collect()
}

/// Switches kinds of recognition on or off for the household. Each device deletes the findings of those that are off.
///
/// # Errors
/// The change is empty, other devices need an update, or the ledger cannot write.
pub async fn switch(
    recognizer: &Recognizer,
    recognition: RecognitionChange,
) -> Result<CommitState> {
    feature_level::need(recognizer, FeatureLevel::RECOGNITION).await?;
    let state = record_settings(
        recognizer,
        SettingsChange {
            recognition,
            ..SettingsChange::default()
        },
    )
    .await?;
    let here = recognizer.clone();
    recognizer
        .read(move |view| here.state.store.keep_only(&jobs(view.recognition()?), &[]))
        .await?;
    Ok(state)
}
