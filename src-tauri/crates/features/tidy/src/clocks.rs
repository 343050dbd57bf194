//! Makes the proposals of the card *clocks*, which is one step of the page *Tidy up*. They give the right times for
//! photos whose dates are [doubted](crate::doubts) because other evidence contradicts them, and for photos whose camera
//! was set to another time zone.
//!
//! A *run* is a group of consecutive photos from one camera. A *moment* is a group of photos that were taken in quick
//! succession. For a run with doubted dates, the best outcome is one shift that corrects all its photos. For example, a
//! reset camera dated the holiday from 1 January 2008 on, and one shift makes its moments match the phone's in
//! July 2023. Without a shift, each photo gets the day, month or year that its folder or its neighbouring files
//! suggest. Without any evidence, the proposal asks a person.

use jiff::ToSpan;
use kinfolio_catalog::{FileHash, Guess, GuessSource, Precision, TakenSource, WallTime};
use kinfolio_search::calendar::date_of;

use crate::camera_kinds::CameraKind;
use crate::dates;
use crate::doubts::{Doubt, Evidence, Sequence};
use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, Shot, YEAR_MS, grouped};
use crate::whereabouts::Whereabouts;

/// Comparing a run with the whole library is slow, so it is tried only for this many of the largest doubts.
const SEARCHED_EVERYWHERE_MAX: usize = 10;

/// How long a trip may continue after the end of the month or day in its folder's name.
const OVERHANG_MS: i64 = 21 * DAY_MS;

/// The proposals for doubted dates. `trusted` has all photos that are not doubted, and `evidence` must have only those.
pub(crate) fn propose_for_doubts(
    mut doubts: Vec<Doubt<'_>>,
    trusted: &[&Shot],
    evidence: &Evidence<'_>,
) -> Vec<Proposal> {
    doubts.sort_by_key(|doubt| std::cmp::Reverse(doubt.shots.len()));
    let cameras: HashSet<_> = doubts.iter().map(|doubt| &doubt.shots[0].camera).collect();
    let comparable = trusted
        .iter()
        .filter(|shot| cameras.contains(&shot.camera) && shot.is_dated_to(Precision::Time));
    let by_camera = grouped(comparable.map(|shot| (&shot.camera, *shot))).into_iter();
    let sequences: HashMap<_, _> = by_camera
        .map(|(camera, shots)| (camera, Sequence::of(&shots)))
        .collect();
    let empty_sequence = Sequence::of(&[]);
    let mut proposals = Vec::new();
    for (rank, Doubt { reason, shots }) in doubts.iter().enumerate() {
        let sequence = sequences.get(&shots[0].camera).unwrap_or(&empty_sequence);
        // Scans and dates from folder names come from no running clock, so no shift can correct them.
        let has_clock = !matches!(reason, Reason::Scanned | Reason::FolderName);
        let everywhere = || evidence.shift_within(shots, i64::MIN..i64::MAX);
        // Search the likeliest periods first. The fewer photos are compared, the fewer moments match by chance.
        let find_shift = || {
            evidence
                .shift_within_folders(shots)
                .or_else(|| shift_into_folder_date(shots, evidence))
                .or_else(|| shift_between_numbers(shots, sequence, evidence))
                .or_else(|| (rank < SEARCHED_EVERYWHERE_MAX).then(everywhere)?)
        };
        match has_clock.then(find_shift).flatten() {
            Some(shift_ms) => proposals.push(propose_shift(shots, *reason, shift_ms)),
            None => proposals.extend(propose_estimates(shots, *reason, sequence, evidence)),
        }
    }
    proposals
}

/// Looks for a shift that moves `run` into the period in its folder's name. It first compares with other cameras in
/// that period. Failing that, it tries whole years: photos in `2019-08 Italy` that are dated August 2018 move by one
/// year.
fn shift_into_folder_date(run: &[&Shot], evidence: &Evidence<'_>) -> Option<i64> {
    let (start, folder_date) = run
        .iter()
        .enumerate()
        .find_map(|(at, shot)| Some((at, evidence.folder_date(shot.folder())?)))?;
    let by_years = || {
        let day = date_of(run[start].wall_ms());
        let years = date_of(folder_date.wall_ms).year() - day.year();
        let shift_ms = day
            .checked_add(years.years())
            .ok()?
            .duration_since(day)
            .as_secs()
            * 1000;
        // All of the run's photos in the folder must fit. In "Born 2015-06", photos from the second birthday on would
        // start in the right month too, but go on for much longer.
        let near = folder_date.possible_ms().start..folder_date.possible_ms().end + OVERHANG_MS;
        let mut in_folder = run
            .iter()
            .filter(|shot| shot.folder() == run[start].folder());
        let fits = folder_date.precision <= Precision::Month
            && folder_date
                .possible_ms()
                .contains(&(run[start].wall_ms() + shift_ms))
            && in_folder.all(|shot| near.contains(&(shot.wall_ms() + shift_ms)));
        // A reset clock starts in January whatever the real month is, so a matching January proves nothing.
        (fits && years != 0 && day.month() > 1).then_some(shift_ms)
    };
    let span = folder_date.possible_ms();
    let span = span.start..span.end + run[run.len() - 1].wall_ms() - run[start].wall_ms();
    evidence.shift_within(&run[start..], span).or_else(by_years)
}

/// Looks for a shift that moves `run` between the trusted photos with the file numbers before and after it. If only one
/// of these neighbours exists, it searches the year on the run's side of that neighbour.
fn shift_between_numbers(
    run: &[&Shot],
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Option<i64> {
    let before = sequence.before(run[0]).first().map(|shot| shot.wall_ms());
    let after = sequence
        .after(run[run.len() - 1])
        .first()
        .map(|shot| shot.wall_ms());
    let start = before.or(after.map(|ms| ms - YEAR_MS))?;
    let end = after.filter(|ms| *ms > start).unwrap_or(start + YEAR_MS);
    evidence.shift_within(run, start - DAY_MS..end + DAY_MS)
}

/// The proposal to move all `shots` by `shift_ms`. It drops their UTC offsets, which came from the wrong clock.
fn propose_shift(shots: &[&Shot], reason: Reason, shift_ms: i64) -> Proposal {
    let steps = shots.iter().map(|shot| {
        let value = WallTime {
            wall_ms: shot.wall_ms() + shift_ms,
            offset_minutes: None,
            ..shot.taken
        };
        (*shot, date_step(value))
    });
    Proposal {
        shift_ms: Some(shift_ms),
        ..Proposal::new(Card::Clocks, reason, &shots[0].camera, steps)
    }
}

/// The proposals for a run without a shift. In each folder, one proposal has the photos with an estimated day, month or
/// year, and another asks about the remaining photos.
fn propose_estimates(
    run: &[&Shot],
    reason: Reason,
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Vec<Proposal> {
    let steps = run.iter().map(|shot| {
        let date = match reason {
            // Either the clock or the folder's name is wrong, and only a person knows which.
            Reason::OtherYear => None,
            Reason::FolderName => evidence.folder_date(shot.folder()),
            _ => estimate(shot, reason, sequence, evidence),
        };
        (
            (shot.folder(), date.is_none()),
            (*shot, date.map_or(Step::Ask, date_step)),
        )
    });
    let proposal = |((folder, _), steps): ((&str, bool), Vec<(&Shot, Step)>)| {
        let camera = run[0].camera.as_str();
        let is_about_folder = !matches!(
            reason,
            Reason::ClockReset | Reason::BeforeCamera | Reason::OutOfOrder
        );
        let title = if is_about_folder && !folder.is_empty() {
            folder
        } else {
            camera
        };
        Proposal::new(Card::Clocks, reason, title, steps)
    };
    grouped(steps).into_iter().map(proposal).collect()
}

/// The most exact period for `shot` that excludes its doubted time. The candidates are the dates in its folders' names,
/// the period of the files before and after it, and the period of the trusted photos in its folder.
fn estimate(
    shot: &Shot,
    reason: Reason,
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Option<WallTime> {
    let differs = |date: &WallTime| !date.possible_ms().contains(&shot.wall_ms());
    let folder_date = shot
        .folders
        .iter()
        .filter_map(|folder| evidence.folder_date(folder));
    let folder_date = folder_date
        .filter(differs)
        .min_by_key(|date| (date.precision, date.wall_ms));
    if reason == Reason::Scanned {
        // A file that names no scanner may have its true capture time. Only the folder's name speaks against it, as in
        // "Class of 1998", so ask a person.
        let may_be_right = shot.camera_kind != CameraKind::Scanner
            && shot.source == Some(TakenSource::ExifOriginal);
        return folder_date.filter(|_| !may_be_right);
    }
    let between = match (&sequence.before(shot)[..], &sequence.after(shot)[..]) {
        ([before], [after]) => dates::common_period(before, after),
        _ => None,
    };
    let of_folder = match evidence.in_folder(shot.folder()) {
        [first, _, .., last] => dates::common_period(first, last),
        _ => None,
    };
    // A period from other photos must be a day or a month, and must agree with the folder's name.
    let fits = |date: &WallTime| {
        date.precision <= Precision::Month
            && folder_date
                .is_none_or(|folder_date| folder_date.possible_ms().contains(&date.wall_ms))
    };
    let of_others = between
        .into_iter()
        .chain(of_folder)
        .filter(differs)
        .filter(fits);
    folder_date
        .into_iter()
        .chain(of_others)
        .min_by_key(|date| date.precision)
}

fn date_step(value: WallTime) -> Step {
    Step::Date(Guess {
        value,
        source: GuessSource::Clock,
    })
}

/// The proposals that give the local time to photos whose clocks showed the time of another zone. There is one for each
/// camera and shift, split at pauses of more than a week.
pub(crate) fn propose_for_zones(shots: &[&Shot], whereabouts: &Whereabouts<'_>) -> Vec<Proposal> {
    let topic = Card::Clocks.topic("");
    let corrections = shots.iter().filter_map(|shot| {
        let local = whereabouts.corrected_time(shot)?;
        // Without a `source`, a person or an accepted proposal has set the time already.
        let is_correctable = shot.source.is_some() && shot.answer(topic).is_none();
        is_correctable.then(|| {
            (
                (&shot.camera, local.wall_ms - shot.wall_ms()),
                (*shot, date_step(local)),
            )
        })
    });
    let mut proposals = Vec::new();
    for ((camera, shift_ms), steps) in grouped(corrections) {
        for steps in steps.chunk_by(|previous, next| next.0.day() - previous.0.day() <= 7) {
            let is_clock = shift_ms != 0 && !camera.is_empty();
            let reason = if is_clock {
                Reason::ClockOff
            } else {
                Reason::Zone
            };
            proposals.push(Proposal {
                shift_ms: Some(shift_ms),
                ..Proposal::new(Card::Clocks, reason, camera, steps.iter().copied())
            });
        }
    }
    proposals
}

/// The ids of all photos in `doubts`.
pub(crate) fn doubted(doubts: &[Doubt<'_>]) -> HashSet<FileHash> {
    let shots = doubts.iter().flat_map(|doubt| &doubt.shots);
    shots.map(|shot| shot.id).collect()
}
