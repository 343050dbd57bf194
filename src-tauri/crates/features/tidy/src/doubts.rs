//! Finds the dates that contradict other evidence. [`clocks`](crate::clocks) looks for the right ones.
//!
//! The rules go from the surest to the weakest, and each leaves out what an earlier one has found. A date that a person
//! has set, or has confirmed by dismissing a proposal, is never doubted.

mod evidence;
mod order;
mod reset;

use kinfolio_catalog::{Kind, Precision, TakenSource, WallTime};

use crate::devices::Device;
use crate::hashing::HashSet;
use crate::proposal::{Card, Reason};
use crate::shot::{DAY_MS, Dating, Shot, YEAR_MS, grouped};
pub(crate) use evidence::Evidence;
pub(crate) use order::Sequence;

/// Scanners did not write dates before 1995, so a person has.
const FIRST_SCAN_MS: i64 = 25 * YEAR_MS;

/// The folder of a year often has the last days before it, and the first days after it.
const YEAR_MARGIN_MS: i64 = 45 * DAY_MS;

/// A camera is not used once, and then left alone for this long.
const UNUSED_MS: i64 = 4 * YEAR_MS;
/// The same if the numbers of its files say that it was not new then.
const UNUSED_OUT_OF_ORDER_MS: i64 = YEAR_MS;

/// Photos of one camera whose dates are wrong for one reason, and probably by the same time.
pub(crate) struct Doubt<'s> {
    pub(crate) reason: Reason,
    /// At least one, in the order of time.
    pub(crate) shots: Vec<&'s Shot>,
}

pub(crate) fn find<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Doubt<'s>> {
    let topic = Card::Clocks.topic("");
    let open = shots
        .iter()
        .copied()
        .filter(|shot| shot.answer(topic).is_none());
    let mut doubts = Vec::new();
    let mut of_cameras = Vec::new();
    let mut of_folders = Vec::new();
    for shot in open {
        if has_date_of_scan(shot, evidence) {
            of_folders.push(((Reason::Scanned, shot.folder(), &shot.camera), shot));
        } else if has_outdated_folder_date(shot, evidence) {
            of_folders.push(((Reason::FolderName, shot.folder(), &shot.camera), shot));
        } else if shot.dating == Dating::Camera && shot.is_known_to(Precision::Time) {
            of_cameras.push((&shot.camera, shot));
        }
    }
    doubts.extend(
        grouped(of_folders)
            .into_iter()
            .map(|((reason, ..), shots)| Doubt { reason, shots }),
    );
    for (camera, shots) in grouped(of_cameras) {
        if !camera.is_empty() {
            doubts.extend(of_camera(shots, evidence));
        }
    }
    doubts
}

type Rule = for<'s> fn(&[&'s Shot], &Evidence<'s>) -> Vec<Vec<&'s Shot>>;

fn of_camera<'s>(mut shots: Vec<&'s Shot>, evidence: &Evidence<'s>) -> Vec<Doubt<'s>> {
    let rules: [(Reason, Rule); 5] = [
        (Reason::ClockReset, reset::runs),
        (Reason::BeforeCamera, before_camera),
        (Reason::OutOfOrder, order::out_of_order),
        (Reason::OtherYear, in_folder_of_other_year),
        (Reason::ClockOff, apart_from_folder),
    ];
    let mut doubts = Vec::new();
    for (reason, rule) in rules {
        let runs = rule(&shots, evidence);
        let taken: HashSet<_> = runs.iter().flatten().map(|shot| shot.id).collect();
        // Only a reset can make the clock of a phone or a GPS receiver wrong.
        shots.retain(|shot| {
            !taken.contains(&shot.id)
                && shot.device != Device::Phone
                && (shot.position.is_none() || shot.is_tracked)
        });
        for mut shots in runs {
            shots.sort_by_key(|shot| shot.order());
            doubts.push(Doubt { reason, shots });
        }
    }
    doubts
}

fn has_date_of_scan(shot: &Shot, evidence: &Evidence<'_>) -> bool {
    use TakenSource::{ExifDigitized, ExifModified, ExifOriginal, FileName};
    // Many scanners and their programs write a date and not their name.
    let is_from_later = || {
        let is_later = |named: WallTime| shot.ms() > named.possible_ms().end + YEAR_MS;
        let is_unnamed =
            shot.camera.is_empty() && shot.kind == Kind::Photo && shot.position.is_none();
        is_unnamed
            && shot.source != Some(FileName)
            && evidence.named(shot.folder()).is_some_and(is_later)
    };
    matches!(
        shot.source,
        Some(ExifOriginal | ExifDigitized | ExifModified | FileName)
    ) && shot.ms() >= FIRST_SCAN_MS
        && (shot.device == Device::Scanner || is_from_later())
}

/// An import by an earlier version may have read another date from the name of its folder, or a less exact one.
fn has_outdated_folder_date(shot: &Shot, evidence: &Evidence<'_>) -> bool {
    let agrees = |named: WallTime| {
        named.possible_ms().contains(&shot.ms()) && shot.taken.precision <= named.precision
    };
    shot.source == Some(TakenSource::FolderName)
        && !evidence.named(shot.folder()).is_some_and(agrees)
}

/// A few photos from years before all others of their camera.
fn before_camera<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let mut runs = Vec::new();
    let mut rest = shots;
    for run in shots.chunk_by(|one, next| next.ms() - one.ms() < UNUSED_OUT_OF_ORDER_MS) {
        rest = &rest[run.len()..];
        let (first, last) = (run[0], run[run.len() - 1]);
        let Some(next) = rest.first() else { break };
        let is_out_of_order = || rest.iter().any(|later| later.files_until(first) == Some(1));
        let is_early = next.ms() - last.ms() >= UNUSED_MS || is_out_of_order();
        let is_short = last.ms() - first.ms() < YEAR_MS / 3 && 2 * run.len() <= rest.len();
        if !is_early || !is_short || evidence.supports(run) {
            break;
        }
        runs.push(run.to_vec());
    }
    runs
}

fn in_folder_of_other_year<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let contradicts = |shot: &Shot, named: WallTime| {
        let year = WallTime::period(named.wall_ms, Precision::Year).possible_ms();
        !(year.start - YEAR_MARGIN_MS..year.end + YEAR_MARGIN_MS).contains(&shot.ms())
    };
    let (suspects, others): (Vec<_>, Vec<_>) = shots.iter().copied().partition(|shot| {
        let mut named = shot
            .folders
            .iter()
            .filter_map(|folder| evidence.named(folder))
            .peekable();
        named.peek().is_some() && named.all(|named| contradicts(shot, named))
    });
    if suspects.is_empty() {
        return Vec::new();
    }
    let others = Sequence::of(&others);
    let by_folder = grouped(suspects.into_iter().map(|shot| (shot.folder(), shot)));
    let runs = by_folder.into_iter().filter_map(|(folder, mut run)| {
        // The photo is in the wrong folder if its camera's clock was right before and after it.
        run.retain(|shot| !others.has_in_order_around(shot));
        // If the phones in the folder contradict its name too, as in "Class of 1998", that is no date.
        let is_no_date = evidence.named(folder).is_some_and(|named| {
            let phones = || {
                evidence
                    .in_folder(folder)
                    .iter()
                    .filter(|shot| shot.position.is_some())
            };
            2 * phones().filter(|shot| contradicts(shot, named)).count() > phones().count()
        });
        (!run.is_empty() && !is_no_date && !evidence.confirms(&run)).then_some(run)
    });
    runs.collect()
}

/// Photos from another time than all others in the folder of an occasion. That alone is no reason to ask, so they count
/// only if their moments meet those of the others after a shift.
fn apart_from_folder<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let by_folder = grouped(shots.iter().map(|shot| (shot.folder(), *shot)));
    let is_apart = |run: &Vec<&Shot>| {
        evidence.occasion_beside(run[0]).is_some_and(|occasion| {
            let near = occasion.start - DAY_MS..occasion.end + DAY_MS;
            !run.iter().all(|shot| near.contains(&shot.ms()))
                && evidence.shift_within_folders(run).is_some()
        })
    };
    by_folder.into_values().filter(is_apart).collect()
}
