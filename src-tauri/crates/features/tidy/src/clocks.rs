//! The right times for photos whose dates are [doubted](crate::doubts), and for those of a camera that was left in
//! another time zone. Where the evidence gives none, it asks.

use jiff::ToSpan;
use kinfolio_catalog::{FileHash, Guess, GuessSource, Precision, TakenSource, WallTime};
use kinfolio_search::calendar::date_of;

use crate::dates;
use crate::devices::Device;
use crate::doubts::{Doubt, Evidence, Sequence};
use crate::hashing::{HashMap, HashSet};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, Shot, YEAR_MS, grouped};
use crate::whereabouts::Whereabouts;

/// Comparing a run with the whole library takes long, so only this many are, the largest first.
const SEARCHED_EVERYWHERE_MAX: usize = 10;

/// A trip can last this much longer than the month in the name of its folder.
const OVERHANG_MS: i64 = 21 * DAY_MS;

/// `trusted` are all other photos, and `evidence` has only those.
pub(crate) fn of_doubts(
    mut doubts: Vec<Doubt<'_>>,
    trusted: &[&Shot],
    evidence: &Evidence<'_>,
) -> Vec<Proposal> {
    doubts.sort_by_key(|doubt| std::cmp::Reverse(doubt.shots.len()));
    let cameras: HashSet<_> = doubts.iter().map(|doubt| &doubt.shots[0].camera).collect();
    let own = trusted
        .iter()
        .filter(|shot| cameras.contains(&shot.camera) && shot.is_known_to(Precision::Time));
    let by_camera = grouped(own.map(|shot| (&shot.camera, *shot))).into_iter();
    let sequences: HashMap<_, _> = by_camera
        .map(|(camera, shots)| (camera, Sequence::of(&shots)))
        .collect();
    let unknown = Sequence::of(&[]);
    let mut proposals = Vec::new();
    for (rank, Doubt { reason, shots }) in doubts.iter().enumerate() {
        let sequence = sequences.get(&shots[0].camera).unwrap_or(&unknown);
        let has_clock = !matches!(reason, Reason::Scanned | Reason::FolderName);
        let everywhere = || evidence.shift_within(shots, i64::MIN..i64::MAX);
        let find = || {
            evidence
                .shift_within_folders(shots)
                .or_else(|| shift_into_named(shots, evidence))
                .or_else(|| shift_between_numbers(shots, sequence, evidence))
                .or_else(|| (rank < SEARCHED_EVERYWHERE_MAX).then(everywhere)?)
        };
        match has_clock.then(find).flatten() {
            Some(shift_ms) => proposals.push(shifted(shots, *reason, shift_ms)),
            None => proposals.extend(estimated(shots, *reason, sequence, evidence)),
        }
    }
    proposals
}

/// Looks in the time that a folder names. A clock that is right but for its year needs no other camera for that.
fn shift_into_named(run: &[&Shot], evidence: &Evidence<'_>) -> Option<i64> {
    let (start, named) = run
        .iter()
        .enumerate()
        .find_map(|(at, shot)| Some((at, evidence.named(shot.folder())?)))?;
    let by_years = || {
        let day = date_of(run[start].ms());
        let years = date_of(named.wall_ms).year() - day.year();
        let shift_ms = day
            .checked_add(years.years())
            .ok()?
            .duration_since(day)
            .as_secs()
            * 1000;
        // In "Born 2015-06", the photos from the second birthday on would begin in the right month too.
        let near = named.possible_ms().start..named.possible_ms().end + OVERHANG_MS;
        let mut in_folder = run
            .iter()
            .filter(|shot| shot.folder() == run[start].folder());
        let fits = named.precision <= Precision::Month
            && named.possible_ms().contains(&(run[start].ms() + shift_ms))
            && in_folder.all(|shot| near.contains(&(shot.ms() + shift_ms)));
        // A reset clock shows January in any case.
        (fits && years != 0 && day.month() > 1).then_some(shift_ms)
    };
    let span = named.possible_ms();
    let span = span.start..span.end + run[run.len() - 1].ms() - run[start].ms();
    evidence.shift_within(&run[start..], span).or_else(by_years)
}

/// Looks between the photos with the numbers before and after those of a run.
fn shift_between_numbers(
    run: &[&Shot],
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Option<i64> {
    let before = sequence.before(run[0]).first().map(|shot| shot.ms());
    let after = sequence
        .after(run[run.len() - 1])
        .first()
        .map(|shot| shot.ms());
    let start = before.or(after.map(|ms| ms - YEAR_MS))?;
    let end = after.filter(|ms| *ms > start).unwrap_or(start + YEAR_MS);
    evidence.shift_within(run, start - DAY_MS..end + DAY_MS)
}

fn shifted(shots: &[&Shot], reason: Reason, shift_ms: i64) -> Proposal {
    let steps = shots.iter().map(|shot| {
        let value = WallTime {
            wall_ms: shot.ms() + shift_ms,
            offset_minutes: None,
            ..shot.taken
        };
        (*shot, corrected(value))
    });
    Proposal {
        shift_ms: Some(shift_ms),
        ..Proposal::new(Card::Clocks, reason, &shots[0].camera, steps)
    }
}

/// One proposal for each folder of a run: the day, month or year that the evidence gives, or a question.
fn estimated(
    run: &[&Shot],
    reason: Reason,
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Vec<Proposal> {
    let steps = run.iter().map(|shot| {
        let date = match reason {
            // Either the clock or the folder is wrong.
            Reason::OtherYear => None,
            Reason::FolderName => evidence.named(shot.folder()),
            _ => estimate(shot, reason, sequence, evidence),
        };
        (
            (shot.folder(), date.is_none()),
            (*shot, date.map_or(Step::Ask, corrected)),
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

/// The most exact date that differs from the doubted one.
fn estimate(
    shot: &Shot,
    reason: Reason,
    sequence: &Sequence<'_>,
    evidence: &Evidence<'_>,
) -> Option<WallTime> {
    let differs = |date: &WallTime| !date.possible_ms().contains(&shot.ms());
    let named = shot
        .folders
        .iter()
        .filter_map(|folder| evidence.named(folder));
    let named = named
        .filter(differs)
        .min_by_key(|date| (date.precision, date.wall_ms));
    if reason == Reason::Scanned {
        // Only its folder speaks against the capture time of a file that names no device, as in "Class of 1998".
        let may_be_right =
            shot.device != Device::Scanner && shot.source == Some(TakenSource::ExifOriginal);
        return named.filter(|_| !may_be_right);
    }
    let between = match (&sequence.before(shot)[..], &sequence.after(shot)[..]) {
        ([before], [after]) => dates::common_period(before, after),
        _ => None,
    };
    let of_folder = match evidence.in_folder(shot.folder()) {
        [first, _, .., last] => dates::common_period(first, last),
        _ => None,
    };
    let fits = |date: &WallTime| {
        date.precision <= Precision::Month
            && named.is_none_or(|named| named.possible_ms().contains(&date.wall_ms))
    };
    let of_others = between
        .into_iter()
        .chain(of_folder)
        .filter(differs)
        .filter(fits);
    named
        .into_iter()
        .chain(of_others)
        .min_by_key(|date| date.precision)
}

fn corrected(value: WallTime) -> Step {
    Step::Date(Guess {
        value,
        source: GuessSource::Clock,
    })
}

/// The local time for the photos whose clock showed that of another zone.
pub(crate) fn of_zones(shots: &[&Shot], whereabouts: &Whereabouts<'_>) -> Vec<Proposal> {
    let topic = Card::Clocks.topic("");
    let open = shots.iter().filter_map(|shot| {
        let local = whereabouts.corrected_time(shot)?;
        let is_open = shot.source.is_some() && shot.answer(topic).is_none();
        is_open.then(|| {
            (
                (&shot.camera, local.wall_ms - shot.ms()),
                (*shot, corrected(local)),
            )
        })
    });
    let mut proposals = Vec::new();
    for ((camera, shift_ms), steps) in grouped(open) {
        for steps in steps.chunk_by(|one, next| next.0.day() - one.0.day() <= 7) {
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

/// The photos of some doubts.
pub(crate) fn doubted(doubts: &[Doubt<'_>]) -> HashSet<FileHash> {
    let shots = doubts.iter().flat_map(|doubt| &doubt.shots);
    shots.map(|shot| shot.id).collect()
}
