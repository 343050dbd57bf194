//! The household's switches for recognition: which jobs they turn on, and how to change them.
//!
//! There are three switches, for faces, things and text. The switch for things also turns on scenes, the job behind
//! searches by description.

use kinfolio_catalog::SettingsChange;
use kinfolio_catalog::people::{Recognition, RecognitionChange};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_core::writing::submit::record_settings;
use kinfolio_vision::Job;

use crate::Recognizer;

/// The EXIF orientation that stands for `turns` quarter turns clockwise.
pub(crate) fn orientation(turns: u8) -> u8 {
    [1, 6, 3, 8][usize::from(turns % 4)]
}

/// The order in which the jobs are done. People search for faces and descriptions first.
pub(crate) const MOST_WANTED_FIRST: [Job; 4] = [Job::Faces, Job::Scenes, Job::Things, Job::Text];

/// The jobs that are switched on. Keep their order: `exchange` stores this list with its cursors, and copies all
/// findings again when the list differs.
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
/// The change is empty, or the ledger cannot write.
pub async fn switch(
    recognizer: &Recognizer,
    recognition: RecognitionChange,
) -> Result<CommitState> {
    let state = record_settings(
        recognizer,
        SettingsChange {
            recognition,
            ..SettingsChange::default()
        },
    )
    .await?;
    // Delete this device's findings at once. Other devices do so when their analysis sees the new setting.
    let here = recognizer.clone();
    recognizer
        .read(move |view| here.state.store.keep_only(&jobs(view.recognition()?), &[]))
        .await?;
    Ok(state)
}
