//! Finds the photos that a camera took after its clock was reset, for example by an empty battery.
//!
//! A reset clock starts at midnight or noon on 1 January of some year. So a summer holiday can be dated from 1 January
//! 2008, 0:02 on. A run that begins in the first two months of 1970, 1980 or 2000, the usual factory dates, is suspect
//! too.
//!
//! The difficulty is that real photos of a New Year's party look the same. A run is therefore believed if, for example,
//! the previous file is from shortly before, another camera took photos that night, the first photo has a position or a
//! phone's UTC offset, or the folder's name agrees. [`is_reset`] has the exact rules.
//!
//! A *run* is a group of consecutive photos from one camera.

use kinfolio_catalog::{Precision, WallTime};
use kinfolio_formats::taken::is_near_factory_date;

use super::Evidence;
use super::order::Sequence;
use crate::camera_kinds::CameraKind;
use crate::hashing::HashSet;
use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, Shot, YEAR_MS, during};

/// The first photo after a reset is taken within this time after midnight. So are the photos of a New Year's party.
const NIGHT_MS: i64 = 6 * HOUR_MS;

/// For a clock that starts at noon, the first photo must be within this time, because many real photos are from the
/// afternoon of 1 January.
const AFTER_NOON_MS: i64 = 10 * MINUTE_MS;

/// A longer pause between two files ends a run. Such a jump probably means that somebody has set the clock.
const RUN_PAUSE_MAX_MS: i64 = 200 * DAY_MS;

/// A longer pause splits a run into occasions. [`until_set`] checks for each whether the clock was right again.
const OCCASION_PAUSE_MAX_MS: i64 = 7 * DAY_MS;

/// Finds the runs from each reset until the clock was set, or was reset again. `shots` are the photos of one camera,
/// sorted by wall time.
pub(super) fn runs<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let may_start_run = |shot: &Shot| {
        let is_early = shot.wall_ms().rem_euclid(DAY_MS) < DAY_MS / 2 + AFTER_NOON_MS;
        is_after_new_year(shot) && is_early || is_near_factory_date(shot.wall_ms())
    };
    if !shots.iter().any(|shot| may_start_run(shot)) {
        return Vec::new();
    }
    let sequence = Sequence::of(shots);
    let mut runs = Vec::new();
    let mut judged = HashSet::default();
    for (at, first) in sequence.0.iter().enumerate() {
        if !may_start_run(first) || judged.contains(&first.id) {
            continue;
        }
        let mut run = run_from_first(&sequence.0[at..]);
        run.retain(|shot| !judged.contains(&shot.id));
        let before = sequence.before(first);
        if is_reset(&run, &before, shots, evidence) {
            run.truncate(until_set(&run, &before, evidence));
            runs.push(run.clone());
        } else {
            // The date is believed. The next two months of this run must not start a suspect run of their own, but
            // later photos may.
            run.retain(|shot| shot.wall_ms() - first.wall_ms() < 60 * DAY_MS);
        }
        judged.extend(run.iter().map(|shot| shot.id));
    }
    runs
}

/// Whether `shot` is from the first six hours after midnight or noon on a 1 January. Exactly noon does not count,
/// because programs write that time for a day whose time is unknown.
fn is_after_new_year(shot: &Shot) -> bool {
    let time_ms = shot.wall_ms().rem_euclid(DAY_MS);
    let is_early = time_ms % (DAY_MS / 2) < NIGHT_MS && time_ms != DAY_MS / 2;
    is_early && shot.wall_ms() - WallTime::period(shot.wall_ms(), Precision::Year).wall_ms < DAY_MS
}

/// The first of `shots` and the following photos whose numbers and times both continue. `shots` must be sorted by file
/// number, and not be empty.
fn run_from_first<'s>(shots: &[&'s Shot]) -> Vec<&'s Shot> {
    let mut run = vec![shots[0]];
    for &shot in &shots[1..] {
        let last = run[run.len() - 1];
        let is_repeated = shot.prefix_and_number() == last.prefix_and_number();
        if last.has_counter() && !is_repeated && last.number_gap_to(shot).is_none() {
            break;
        }
        // A file that does not continue the run is skipped if it may be from another memory card: its number repeats,
        // or it is in another folder and does not look like a new reset.
        let time_continues = (0..=RUN_PAUSE_MAX_MS).contains(&(shot.wall_ms() - last.wall_ms()));
        if time_continues && !(is_repeated && last.has_counter()) {
            run.push(shot);
        } else if !is_repeated && (shot.folder() == last.folder() || is_after_new_year(shot)) {
            break;
        }
    }
    run
}

/// Whether a suspect run really starts with a reset. `before` has the photos with the next lower file number, and
/// `camera_shots` all photos of the camera, sorted by wall time.
fn is_reset(
    run: &[&Shot],
    before: &[&Shot],
    camera_shots: &[&Shot],
    evidence: &Evidence<'_>,
) -> bool {
    let first = run[0];
    let start_ms = first.wall_ms();
    if is_near_factory_date(start_ms) {
        // Such a date is believed if the camera was in use around that time, if the previous file is from the day
        // before, or if a folder's name has a date within a year of it.
        let is_later_use =
            |shot: &&Shot| !is_near_factory_date(shot.wall_ms()) && !is_after_new_year(first);
        let was_in_use = !during(camera_shots, start_ms - YEAR_MS..start_ms - 60 * DAY_MS)
            .is_empty()
            || before.is_empty()
                && during(camera_shots, start_ms..start_ms + YEAR_MS)
                    .iter()
                    .any(is_later_use);
        let is_near = |date: WallTime| (date.wall_ms - start_ms).abs() < YEAR_MS;
        let follows_previous_file = before.iter().any(|shot| {
            (start_ms - DAY_MS..start_ms).contains(&shot.wall_ms())
                && !is_near_factory_date(shot.wall_ms())
        });
        return !was_in_use && !follows_previous_file && !first.folder_dates().any(is_near);
    }
    // From here on, the run starts on 1 January of another year, and may be a real New Year's party.
    let sets_own_clock =
        |shot: &Shot| shot.position.is_some() || shot.camera_kind == CameraKind::Phone;
    let follows_previous_file = before
        .iter()
        .any(|shot| (start_ms - YEAR_MS..=start_ms).contains(&shot.wall_ms()));
    let has_network_time =
        first.camera_kind == CameraKind::Phone && first.taken.offset_minutes.is_some();
    if follows_previous_file
        || has_network_time
        || first.position.is_some() && !first.is_placed_by_track
    {
        return false;
    }
    let first_days =
        &run[..run.partition_point(|shot| shot.wall_ms() < start_ms + OCCASION_PAUSE_MAX_MS)];
    let was_in_use = !during(camera_shots, start_ms - YEAR_MS / 2..start_ms - NIGHT_MS).is_empty();
    // The time jumps back from the previous file, which is strong evidence of a reset. Only the camera's own photos of
    // New Year's Eve in the same folder outweigh it.
    if matches!(before, [last] if last.wall_ms() > start_ms) && !sets_own_clock(first) {
        let party = during(camera_shots, start_ms - 2 * NIGHT_MS..start_ms);
        return !party
            .iter()
            .any(|shot| shot.folder() == first.folder() && !is_after_new_year(shot));
    }
    // Otherwise any sign of a real date is enough: the camera was in use in the half year before and its numbers do not
    // repeat, somebody took photos that night, or other evidence supports the first week.
    let night = evidence.during(start_ms - 2 * NIGHT_MS..start_ms + NIGHT_MS);
    let is_party = night
        .iter()
        .any(|shot| !is_after_new_year(shot) || shot.position.is_some());
    !(was_in_use && before.len() < 2 || is_party || evidence.supports(first_days))
}

/// How many photos at the start of `run` were taken before somebody set the clock. The first occasion always counts.
/// The run ends at the first later occasion that other evidence supports, or whose date has passed that of the last
/// file before the reset.
fn until_set(run: &[&Shot], before: &[&Shot], evidence: &Evidence<'_>) -> usize {
    let mut occasions =
        run.chunk_by(|previous, next| next.wall_ms() - previous.wall_ms() <= OCCASION_PAUSE_MAX_MS);
    let first_occasion_len = occasions.next().map_or(0, <[_]>::len);
    let is_right = |occasion: &[&Shot]| {
        let elapsed = run[0].wall_ms()..occasion[0].wall_ms();
        let has_caught_up = matches!(before, [last] if elapsed.contains(&last.wall_ms()));
        has_caught_up || evidence.supports(occasion)
    };
    first_occasion_len
        + occasions
            .take_while(|occasion| !is_right(occasion))
            .map(<[_]>::len)
            .sum::<usize>()
}
