//! Finds the photos that a camera took after it had lost its clock. It then begins at midnight on some 1 January, or
//! at noon.
//!
//! A run that begins early in 1970, 1980 or 2000 is doubted too. A run is believed if the file before it is from just
//! before, somebody else took photos that night, it has a position or the offset of a phone, or its folder agrees.

use kinfolio_catalog::{Precision, WallTime};
use kinfolio_formats::taken::is_near_factory_date;

use super::Evidence;
use super::order::Sequence;
use crate::devices::Device;
use crate::hashing::HashSet;
use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, Shot, YEAR_MS, during};

/// The first photo after a reset is taken within this time, and so are those of a New Year's party.
const NIGHT_MS: i64 = 6 * HOUR_MS;

/// Many real photos are from the afternoon, so a run that begins at noon must do so within this time.
const NOON_MS: i64 = 10 * MINUTE_MS;

/// After a longer pause, the clock has probably been set.
const PAUSE_MS: i64 = 200 * DAY_MS;

/// After such a pause it may have been.
const SHORT_PAUSE_MS: i64 = 7 * DAY_MS;

/// Each run has the photos from one reset until the clock was set, or was reset again. `shots` are those of one camera.
pub(super) fn runs<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let may_begin = |shot: &Shot| {
        let is_early = shot.ms().rem_euclid(DAY_MS) < DAY_MS / 2 + NOON_MS;
        is_after_new_year(shot) && is_early || is_near_factory_date(shot.ms())
    };
    if !shots.iter().any(|shot| may_begin(shot)) {
        return Vec::new();
    }
    let sequence = Sequence::of(shots);
    let mut runs = Vec::new();
    let mut judged = HashSet::default();
    for (at, first) in sequence.0.iter().enumerate() {
        if !may_begin(first) || judged.contains(&first.id) {
            continue;
        }
        let mut run = following(&sequence.0[at..]);
        run.retain(|shot| !judged.contains(&shot.id));
        let before = sequence.before(first);
        if is_reset(&run, &before, shots, evidence) {
            run.truncate(until_set(&run, &before, evidence));
            runs.push(run.clone());
        } else {
            run.retain(|shot| shot.ms() - first.ms() < 60 * DAY_MS);
        }
        judged.extend(run.iter().map(|shot| shot.id));
    }
    runs
}

/// Whether it is from the first hours after midnight or noon on a 1 January. Programs write exactly noon for a day
/// whose time is unknown.
fn is_after_new_year(shot: &Shot) -> bool {
    let time_ms = shot.ms().rem_euclid(DAY_MS);
    let is_early = time_ms % (DAY_MS / 2) < NIGHT_MS && time_ms != DAY_MS / 2;
    is_early && shot.ms() - WallTime::period(shot.ms(), Precision::Year).wall_ms < DAY_MS
}

/// The first photo, and those after it whose numbers and times both go on.
fn following<'s>(shots: &[&'s Shot]) -> Vec<&'s Shot> {
    let mut run = vec![shots[0]];
    for &shot in &shots[1..] {
        let last = run[run.len() - 1];
        let is_repeated = shot.series() == last.series();
        if last.has_counter() && !is_repeated && last.files_until(shot).is_none() {
            break;
        }
        if (0..=PAUSE_MS).contains(&(shot.ms() - last.ms())) && !(is_repeated && last.has_counter())
        {
            run.push(shot);
        } else if !is_repeated && (shot.folder() == last.folder() || is_after_new_year(shot)) {
            break;
        }
    }
    run
}

/// `before` are the photos with the next lower number, and `own` all those of the camera.
fn is_reset(run: &[&Shot], before: &[&Shot], own: &[&Shot], evidence: &Evidence<'_>) -> bool {
    let first = run[0];
    let ms = first.ms();
    if is_near_factory_date(ms) {
        // A camera that was in use in the year before may be right, and so may one that others confirm.
        let is_later_use =
            |shot: &&Shot| !is_near_factory_date(shot.ms()) && !is_after_new_year(first);
        let was_in_use = !during(own, ms - YEAR_MS..ms - 60 * DAY_MS).is_empty()
            || before.is_empty() && during(own, ms..ms + YEAR_MS).iter().any(is_later_use);
        let is_near = |date: WallTime| (date.wall_ms - ms).abs() < YEAR_MS;
        let goes_on = before
            .iter()
            .any(|shot| (ms - DAY_MS..ms).contains(&shot.ms()) && !is_near_factory_date(shot.ms()));
        return !was_in_use && !goes_on && !first.folder_dates().any(is_near);
    }
    let is_set_by_itself = |shot: &Shot| shot.position.is_some() || shot.device == Device::Phone;
    let goes_on = before
        .iter()
        .any(|shot| (ms - YEAR_MS..=ms).contains(&shot.ms()));
    let has_network_time = first.device == Device::Phone && first.taken.offset_minutes.is_some();
    if goes_on || has_network_time || first.position.is_some() && !first.is_tracked {
        return false;
    }
    let first_days = &run[..run.partition_point(|shot| shot.ms() < ms + SHORT_PAUSE_MS)];
    let was_in_use = !during(own, ms - YEAR_MS / 2..ms - NIGHT_MS).is_empty();
    if matches!(before, [last] if last.ms() > ms) && !is_set_by_itself(first) {
        let party = during(own, ms - 2 * NIGHT_MS..ms);
        return !party
            .iter()
            .any(|shot| shot.folder() == first.folder() && !is_after_new_year(shot));
    }
    let night = evidence.during(ms - 2 * NIGHT_MS..ms + NIGHT_MS);
    let is_party = night
        .iter()
        .any(|shot| !is_after_new_year(shot) || shot.position.is_some());
    !(was_in_use && before.len() < 2 || is_party || evidence.supports(first_days))
}

/// The number of photos of a run before its clock was set.
fn until_set(run: &[&Shot], before: &[&Shot], evidence: &Evidence<'_>) -> usize {
    let mut occasions = run.chunk_by(|one, next| next.ms() - one.ms() <= SHORT_PAUSE_MS);
    let first = occasions.next().map_or(0, <[_]>::len);
    let is_right = |occasion: &[&Shot]| {
        let has_caught_up =
            matches!(before, [last] if (run[0].ms()..occasion[0].ms()).contains(&last.ms()));
        has_caught_up || evidence.supports(occasion)
    };
    first
        + occasions
            .take_while(|occasion| !is_right(occasion))
            .map(<[_]>::len)
            .sum::<usize>()
}
