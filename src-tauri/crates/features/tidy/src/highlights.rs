//! Chooses the best photos of any set. Covers, slideshows, memories and suggestions all call [`choose`].
//!
//! Taking the photos with the best scores would give twenty shots of one sunset. So photos that were taken together
//! form one *moment*, which gives at most one highlight, and the moments are picked one by one. Each pick lowers the
//! score of the moments from the same day, week and place. A weekend in Rome thus gets its first photo before three
//! weeks in Crete get their tenth.

use kinfolio_catalog::burst::{self, Exposure, STACK_PAUSE_MAX_MS};
use kinfolio_catalog::{FileHash, Kind, PhotoFile, Precision};
use kinfolio_pixels::preview::Clarity;

use crate::hashing::{HashMap, HashSet};
use crate::liking::liking;
use crate::shot::{DAY_MS, MINUTE_MS};

/// Photos from different cameras within this time are one moment, even if they look different. For photos from the same
/// camera, [`STACK_PAUSE_MAX_MS`] applies instead.
const AT_ONCE_MS: i64 = 10_000;
/// Similar photos within this time are one moment. Photos that look different join a moment only within this time of
/// its first photo.
const SIMILAR_WITHIN_MS: i64 = 2 * MINUTE_MS;

/// Pictures whose perceptual hashes differ in at most this many bits are copies of each other.
const COPY_BITS_MAX: u32 = 8;

/// How many shots of a moment have their previews decoded, besides the shot with the most merit.
const DECODED_SHOTS_MAX: usize = 8;

/// The bonus for a photo in an album. This and the following weights are on the scale of [`liking`].
const IN_ALBUM: f32 = 1.0;
/// The bonus for a perfectly sharp and well exposed picture.
const QUALITY: f32 = 0.9;
/// The bonus for a photo with a face or a named person.
const FACES: f32 = 0.5;
/// The bonus for a moment with a person whom no pick shows yet.
const NEW_PERSON: f32 = 0.7;
/// The bonus for a moment at a place that no pick shows yet.
const NEW_PLACE: f32 = 2.0;
/// The penalty for each pick from the same day. It exceeds the bonus for a favourite, so that every day with a
/// favourite comes before the second favourite of any day.
const SAME_DAY: f32 = 5.0;
/// The penalty for each pick within three days.
const SAME_WEEK: f32 = 1.0;
/// The penalty for each pick within half an hour.
const SAME_HOUR: f32 = 1.0;

/// The quality that is assumed for a moment until its previews are decoded.
const USUAL_QUALITY: f32 = 0.8;

/// A photo that may become a highlight.
#[derive(Clone, Debug)]
pub struct Candidate {
    id: FileHash,
    exposure: Exposure,
    /// Days since 1970. `None` for a scan or another photo whose day is unknown.
    day: Option<i64>,
    has_time: bool,
    /// Its position in whole degrees.
    area: Option<[i32; 2]>,
    people: Vec<String>,
    /// The part of its score that follows from its record alone.
    merit: f32,
}

impl Candidate {
    /// Returns `None` for what is never a highlight: archived, hidden and trashed photos, and files that are no photo
    /// or video. `has_faces` says whether recognition has found a face, and is false without a model.
    pub fn of(photo: &PhotoFile, has_faces: bool) -> Option<Self> {
        let metadata = &photo.metadata;
        if photo.archived || photo.hidden || photo.trashed || metadata.kind == Kind::File {
            return None;
        }
        let (width, height) = photo.shown_size();
        // A still picture in landscape format, but no panorama, fills a cover and a screen best.
        let fills_screen = metadata.kind != Kind::Video && (height..=2 * height).contains(&width);
        let is_dated_to = |precision| photo.has_date && photo.taken_at.precision <= precision;
        Some(Self {
            id: photo.id,
            exposure: Exposure {
                camera: burst::camera(metadata),
                wall_ms: photo.taken_at.wall_ms,
                likeness: metadata.likeness,
                is_in_burst: false,
            },
            day: is_dated_to(Precision::Day).then(|| photo.taken_at.wall_ms.div_euclid(DAY_MS)),
            has_time: is_dated_to(Precision::Time),
            area: photo
                .position
                .map(|at| [at.lat, at.lon].map(|degrees| degrees.round() as i32)),
            people: photo.people.clone(),
            merit: liking(photo.favorite, photo.rating, !photo.adjustments.is_none())
                + IN_ALBUM * f32::from(!photo.albums.is_empty())
                + FACES * f32::from(has_faces || !photo.people.is_empty())
                + 0.2 * f32::from(fills_screen),
        })
    }

    fn is_copy_of(&self, other: &Self) -> bool {
        let pair = self.exposure.likeness.zip(other.exposure.likeness);
        pair.is_some_and(|(one, other)| (one ^ other).count_ones() <= COPY_BITS_MAX)
    }

    /// The time between two photos that both have a time of day.
    fn apart_ms(&self, other: &Self) -> Option<i64> {
        (self.has_time && other.has_time)
            .then(|| (self.exposure.wall_ms - other.exposure.wall_ms).abs())
    }
}

/// Gives [`choose`] the facts that only a photo's preview shows.
pub trait Pictures {
    /// How sharp and well exposed the photo is. `None` excludes the photo, for example a screenshot.
    fn clarity(&mut self, photo: &FileHash) -> Option<Clarity>;
}

impl<F: FnMut(&FileHash) -> Option<Clarity>> Pictures for F {
    fn clarity(&mut self, photo: &FileHash) -> Option<Clarity> {
        self(photo)
    }
}

/// Photos that were taken together, and compete for one highlight.
struct Moment<'c> {
    /// Its shots, those with the most merit first. [`Moment::keep_best`] leaves only the best shot.
    shots: Vec<&'c Candidate>,
    /// The quality of the best shot, from 0 to 1. `None` until [`Moment::keep_best`] has run.
    quality: Option<f32>,
    /// Its index among all moments in the order of time.
    rank: usize,
    /// The bonus for a busy day, minus the penalties for lying far from the middle and for the picks so far.
    context: f32,
    /// The distance in moments to the nearest pick. It is `usize::MAX` before the first pick.
    gap: usize,
    has_new_place: bool,
    has_new_person: bool,
}

/// Returns at most `count` highlights, the best first. The result does not depend on the order of `photos`.
pub fn choose(
    mut photos: Vec<Candidate>,
    count: usize,
    pictures: &mut impl Pictures,
) -> Vec<FileHash> {
    photos.sort_by_key(|photo| (photo.exposure.wall_ms, photo.id));
    let mut remaining = moments(&photos);
    // If the picks were spread evenly, they would be this many moments apart.
    let even_gap = (remaining.len() / count.max(1)).max(1);
    let mut chosen = Vec::new();
    let mut shown_people = HashSet::default();
    while chosen.len() < count {
        let score = |at: &usize| remaining[*at].score(even_gap);
        let Some(best) =
            (0..remaining.len()).max_by(|one, other| score(one).total_cmp(&score(other)))
        else {
            break;
        };
        // Decoding previews is slow, so only the leading moment is decoded. Its real quality changes its score, so it
        // has to compete again.
        if remaining[best].quality.is_none() {
            if !remaining[best].keep_best(pictures) {
                remaining.swap_remove(best);
            }
            continue;
        }
        let picked = remaining.swap_remove(best);
        assert_eq!(
            picked.shots.len(),
            1,
            "a moment is reduced to its best shot before it is picked"
        );
        let photo = picked.shots[0];
        chosen.push(photo.id);
        shown_people.extend(&photo.people);
        // A copy can have another date, and so be in another moment, as a second scan of one print is.
        remaining.retain(|moment| !moment.shots.iter().any(|shot| shot.is_copy_of(photo)));
        for moment in &mut remaining {
            moment.discount_for(&picked, &shown_people);
        }
    }
    chosen
}

/// Groups photos, which must be sorted by time, into moments with their initial scores. A photo joins the latest moment
/// if it goes with one of that moment's last four photos.
fn moments(photos: &[Candidate]) -> Vec<Moment<'_>> {
    let mut groups = Vec::<Vec<&Candidate>>::new();
    for photo in photos {
        let belongs_with = |other: &&Candidate| {
            let is_similar = || photo.exposure.is_similar_to(&other.exposure);
            let is_retake = photo.exposure.camera == other.exposure.camera;
            let within_ms = if is_retake {
                STACK_PAUSE_MAX_MS
            } else {
                AT_ONCE_MS
            };
            photo.apart_ms(other).is_some_and(|ms| {
                // Somebody who takes a photo every few seconds for an hour has more than one moment.
                let since_start_ms = groups
                    .last()
                    .and_then(|group| photo.apart_ms(group[0]))
                    .unwrap_or(0);
                ms <= within_ms && since_start_ms <= SIMILAR_WITHIN_MS
                    || ms <= SIMILAR_WITHIN_MS && is_similar()
            })
        };
        let continues_moment = groups
            .last()
            .is_some_and(|group| group.iter().rev().take(4).any(belongs_with));
        match groups.last_mut() {
            Some(group) if continues_moment => group.push(photo),
            _ => groups.push(vec![photo]),
        }
    }
    let mut per_day = HashMap::<_, f32>::default();
    for group in &groups {
        *per_day.entry(group[0].day).or_default() += 1.0;
    }
    let (count, middle) = (groups.len() as f32, groups.len() / 2);
    let moment = |(rank, mut shots): (usize, Vec<_>)| {
        shots.sort_by(|one: &&Candidate, other| other.merit.total_cmp(&one.merit));
        // People take more photos on a day that matters. The middle of a trip is a better cover than the journey there.
        let busy = shots[0]
            .day
            .map_or(0.0, |day| 0.25 * per_day[&Some(day)].ln().min(3.0));
        Moment {
            context: busy - 0.2 * rank.abs_diff(middle) as f32 / count,
            quality: None,
            gap: usize::MAX,
            has_new_place: shots[0].area.is_some(),
            has_new_person: !shots[0].people.is_empty(),
            rank,
            shots,
        }
    };
    groups.into_iter().enumerate().map(moment).collect()
}

impl Moment<'_> {
    /// The score of this moment after the picks so far. Its distance from the nearest pick adds up to 1, which is
    /// reached at `even_gap` moments.
    fn score(&self, even_gap: usize) -> f32 {
        // The first pick is the cover. Every place and person is new then, so that earns no bonus.
        let is_first = self.gap == usize::MAX;
        let novelty =
            NEW_PLACE * f32::from(self.has_new_place) + NEW_PERSON * f32::from(self.has_new_person);
        self.shots[0].merit
            + QUALITY * self.quality.unwrap_or(USUAL_QUALITY)
            + self.context
            + self.gap.min(even_gap) as f32 / even_gap as f32
            + if is_first { 0.0 } else { novelty }
    }

    /// Decodes some previews, and keeps only the best shot that is clear and shows no document. Returns false if there
    /// is no such shot.
    fn keep_best(&mut self, pictures: &mut impl Pictures) -> bool {
        // Always look at the shot with the most merit. Sample the other shots evenly, because a series can begin with
        // shots from inside a pocket.
        let step = self.shots.len().div_ceil(DECODED_SHOTS_MAX);
        let spread = self.shots.iter().skip(1).step_by(step);
        let good = self.shots[..1].iter().chain(spread).filter_map(|shot| {
            let clarity = pictures
                .clarity(&shot.id)
                .filter(|clarity| clarity.is_clear && !clarity.is_paper)?;
            Some((*shot, clarity.quality))
        });
        let score = |(shot, quality): &(&Candidate, f32)| shot.merit + QUALITY * quality;
        let Some((best, quality)) = good.max_by(|one, other| score(one).total_cmp(&score(other)))
        else {
            return false;
        };
        (self.shots, self.quality) = (vec![best], Some(quality));
        true
    }

    /// Lowers the score of this moment by what it has in common with the moment that was just picked.
    fn discount_for(&mut self, picked: &Self, shown_people: &HashSet<&String>) {
        let (own, other) = (self.shots[0], picked.shots[0]);
        let days_apart = own
            .day
            .zip(other.day)
            .map(|(own, other)| own.abs_diff(other));
        let is_same_hour = own.apart_ms(other).is_some_and(|ms| ms <= 30 * MINUTE_MS);
        self.context -= SAME_DAY * f32::from(days_apart == Some(0))
            + SAME_WEEK * f32::from(days_apart.is_some_and(|days| days <= 3))
            + SAME_HOUR * f32::from(is_same_hour);
        self.gap = self.gap.min(self.rank.abs_diff(picked.rank));
        let is_near = |(own, other): ([i32; 2], [i32; 2])| {
            own[0].abs_diff(other[0]) + own[1].abs_diff(other[1]) <= 1
        };
        self.has_new_place &= !own.area.zip(other.area).is_some_and(is_near);
        self.has_new_person &= own.people.iter().any(|name| !shown_people.contains(name));
    }
}

#[cfg(test)]
mod tests;
