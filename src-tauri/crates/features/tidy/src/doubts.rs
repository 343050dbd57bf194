//! Finds the photos whose dates contradict other evidence. [`clocks`](crate::clocks) then looks for the right dates,
//! and the other cards do not rely on the doubted ones.
//!
//! | reason | example |
//! |---|---|
//! | `Scanned` | A print in `Summer 1988` has the day in 2021 on which it was scanned. |
//! | `FolderName` | A date was read from a folder's name, and today's rules read that name differently. |
//! | `ClockReset` | The camera's battery ran out, and its next photos are from 1 January 2000. |
//! | `BeforeCamera` | Eight photos are from 2009, and all others of that camera from 2019. |
//! | `OutOfOrder` | `IMG_0017` is from 2018, but `IMG_0016` and `IMG_0025` are from 2019. |
//! | `OtherYear` | The photos in `Italy 2019` are dated 2018. |
//! | `ClockOff` | In `Italy`, the camera's photos match the phone's only after a shift of days or years. |
//!
//! The rules run in this order, from the surest to the weakest, and each skips the photos that an earlier rule has
//! found. A date that a person has set, or has confirmed by dismissing a proposal, is never doubted.

mod evidence;
mod order;
mod reset;

use kinfolio_catalog::{Kind, Precision, TakenSource, WallTime};

use crate::camera_kinds::CameraKind;
use crate::hashing::HashSet;
use crate::proposal::{Card, Reason};
use crate::shot::{DAY_MS, Dating, Shot, YEAR_MS, grouped};
pub(crate) use evidence::Evidence;
pub(crate) use order::Sequence;

/// About the start of 1995. Scanners did not write dates before then, so an earlier date on a scan is from a person.
const FIRST_SCAN_MS: i64 = 25 * YEAR_MS;

/// How far a photo may lie outside the year in its folder's name. The folder `2019` often has Christmas 2018 too.
const YEAR_MARGIN_MS: i64 = 45 * DAY_MS;

/// A pause this long after a camera's first few photos is suspicious. Nobody uses a new camera once, and then leaves it
/// alone for years.
const UNUSED_MS: i64 = 4 * YEAR_MS;
/// Replaces [`UNUSED_MS`] if the file numbers show that the supposedly first photos were taken after later ones.
const UNUSED_OUT_OF_ORDER_MS: i64 = YEAR_MS;

/// Photos from one camera whose dates are doubted for one reason. They are probably all wrong by the same amount.
pub(crate) struct Doubt<'s> {
    pub(crate) reason: Reason,
    /// At least one, in the order of time.
    pub(crate) shots: Vec<&'s Shot>,
}

/// Finds all doubts. `shots` must be sorted by wall time. No photo is in two doubts.
pub(crate) fn find<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Doubt<'s>> {
    assert!(
        shots.is_sorted_by_key(|shot| shot.wall_ms()),
        "the rules need the shots in the order of time"
    );
    let topic = Card::Clocks.topic("");
    let unanswered = shots
        .iter()
        .copied()
        .filter(|shot| shot.answer(topic).is_none());
    let mut doubts = Vec::new();
    let mut by_camera = Vec::new();
    let mut by_folder = Vec::new();
    for shot in unanswered {
        if has_date_of_scan(shot, evidence) {
            by_folder.push(((Reason::Scanned, shot.folder(), &shot.camera), shot));
        } else if has_outdated_folder_date(shot, evidence) {
            by_folder.push(((Reason::FolderName, shot.folder(), &shot.camera), shot));
        } else if shot.dating == Dating::Camera && shot.is_dated_to(Precision::Time) {
            by_camera.push((&shot.camera, shot));
        }
    }
    doubts.extend(
        grouped(by_folder)
            .into_iter()
            .map(|((reason, ..), shots)| Doubt { reason, shots }),
    );
    for (camera, shots) in grouped(by_camera) {
        // Videos without a camera's name can come from any number of clocks.
        if !camera.is_empty() {
            doubts.extend(doubts_of_camera(shots, evidence));
        }
    }
    doubts
}

/// Takes the shots of one camera, sorted by wall time, and returns the runs whose dates it doubts.
type Rule = for<'s> fn(&[&'s Shot], &Evidence<'s>) -> Vec<Vec<&'s Shot>>;

/// Applies the rules about clocks to the shots of one camera.
fn doubts_of_camera<'s>(mut shots: Vec<&'s Shot>, evidence: &Evidence<'s>) -> Vec<Doubt<'s>> {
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
        let doubted: HashSet<_> = runs.iter().flatten().map(|shot| shot.id).collect();
        // Only a reset can make the clock of a phone or of a camera with GPS wrong. So their photos are dropped after
        // the first rule, along with the photos that a rule has found.
        shots.retain(|shot| {
            !doubted.contains(&shot.id)
                && shot.camera_kind != CameraKind::Phone
                && (shot.position.is_none() || shot.is_placed_by_track)
        });
        for mut shots in runs {
            shots.sort_by_key(|shot| shot.sort_key());
            doubts.push(Doubt { reason, shots });
        }
    }
    doubts
}

/// Whether the date of `shot` is probably the day on which a print or a slide was scanned.
fn has_date_of_scan(shot: &Shot, evidence: &Evidence<'_>) -> bool {
    use TakenSource::{ExifDigitized, ExifModified, ExifOriginal, FileName};
    // Many scanners write a date but not their name. So a photo without a camera or a position also counts if it is
    // dated more than a year after the period in its folder's name.
    let is_later_than_folder = || {
        let is_later =
            |folder_date: WallTime| shot.wall_ms() > folder_date.possible_ms().end + YEAR_MS;
        let lacks_camera =
            shot.camera.is_empty() && shot.kind == Kind::Photo && shot.position.is_none();
        lacks_camera
            && shot.source != Some(FileName)
            && evidence.folder_date(shot.folder()).is_some_and(is_later)
    };
    matches!(
        shot.source,
        Some(ExifOriginal | ExifDigitized | ExifModified | FileName)
    ) && shot.wall_ms() >= FIRST_SCAN_MS
        && (shot.camera_kind == CameraKind::Scanner || is_later_than_folder())
}

/// Whether the date of `shot` came from its folder's name, but today's rules read another date from that name, a more
/// exact one, or none. An earlier version took `School year 2004-05` for May 2004.
fn has_outdated_folder_date(shot: &Shot, evidence: &Evidence<'_>) -> bool {
    let agrees = |folder_date: WallTime| {
        folder_date.possible_ms().contains(&shot.wall_ms())
            && shot.taken.precision <= folder_date.precision
    };
    shot.source == Some(TakenSource::FolderName)
        && !evidence.folder_date(shot.folder()).is_some_and(agrees)
}

/// Finds short runs that are dated years before all other photos of their camera, as when somebody set the wrong year
/// on a new camera. A run must last under four months, and at least twice as many photos must follow it.
fn before_camera<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let mut runs = Vec::new();
    let mut rest = shots;
    for run in shots.chunk_by(|one, next| next.wall_ms() - one.wall_ms() < UNUSED_OUT_OF_ORDER_MS) {
        rest = &rest[run.len()..];
        let (first, last) = (run[0], run[run.len() - 1]);
        let Some(next) = rest.first() else { break };
        // The file right before the run's first file has a later date, so the camera was not new then.
        let is_out_of_order = || {
            rest.iter()
                .any(|later| later.number_gap_to(first) == Some(1))
        };
        let is_early = next.wall_ms() - last.wall_ms() >= UNUSED_MS || is_out_of_order();
        let is_short =
            last.wall_ms() - first.wall_ms() < YEAR_MS / 3 && 2 * run.len() <= rest.len();
        if !is_early || !is_short || evidence.supports(run) {
            break;
        }
        runs.push(run.to_vec());
    }
    runs
}

/// Finds the photos whose dates contradict the year in the names of all their dated folders. Returns one run for each
/// folder.
fn in_folder_of_other_year<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let contradicts = |shot: &Shot, folder_date: WallTime| {
        let year = WallTime::period(folder_date.wall_ms, Precision::Year).possible_ms();
        !(year.start - YEAR_MARGIN_MS..year.end + YEAR_MARGIN_MS).contains(&shot.wall_ms())
    };
    let (suspects, others): (Vec<_>, Vec<_>) = shots.iter().copied().partition(|shot| {
        let mut folder_date = shot
            .folders
            .iter()
            .filter_map(|folder| evidence.folder_date(folder))
            .peekable();
        folder_date.peek().is_some()
            && folder_date.all(|folder_date| contradicts(shot, folder_date))
    });
    if suspects.is_empty() {
        return Vec::new();
    }
    let others = Sequence::of(&others);
    let by_folder = grouped(suspects.into_iter().map(|shot| (shot.folder(), shot)));
    let runs = by_folder.into_iter().filter_map(|(folder, mut run)| {
        // If the files before and after a photo confirm its date, the photo is misfiled and the clock was right.
        run.retain(|shot| !others.fits_between_neighbours(shot));
        // If most photos with a position contradict the folder's name too, as in "Class of 1998", the number in the
        // name is not their date.
        let name_is_no_date = evidence.folder_date(folder).is_some_and(|folder_date| {
            let located = || {
                evidence
                    .in_folder(folder)
                    .iter()
                    .filter(|shot| shot.position.is_some())
            };
            2 * located()
                .filter(|shot| contradicts(shot, folder_date))
                .count()
                > located().count()
        });
        (!run.is_empty() && !name_is_no_date && !evidence.confirms(&run)).then_some(run)
    });
    runs.collect()
}

/// Finds the photos in the folder of one occasion that are dated more than a day outside the time of the other cameras
/// there. That alone is no reason to ask, so some shift must also make their moments match those of the other cameras.
fn apart_from_folder<'s>(shots: &[&'s Shot], evidence: &Evidence<'s>) -> Vec<Vec<&'s Shot>> {
    let by_folder = grouped(shots.iter().map(|shot| (shot.folder(), *shot)));
    let is_apart = |run: &Vec<&Shot>| {
        evidence.occasion_beside(run[0]).is_some_and(|occasion| {
            let near = occasion.start - DAY_MS..occasion.end + DAY_MS;
            !run.iter().all(|shot| near.contains(&shot.wall_ms()))
                && evidence.shift_within_folders(run).is_some()
        })
    };
    by_folder.into_values().filter(is_apart).collect()
}
