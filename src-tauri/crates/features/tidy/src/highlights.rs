//! Chooses the best of any set of photos. Covers, slideshows, memories and suggestions all ask this one function.
//!
//! Photos that were taken together are one *moment*, which gives at most one highlight. The moments are picked one by
//! one. Each pick makes the other moments of its day, its week and its place worth less, so that a second trip gets its
//! first photo before a long trip gets its tenth.

use kinfolio_catalog::burst::{self, Exposure, STACK_PAUSE_MAX_MS};
use kinfolio_catalog::{FileHash, Kind, PhotoFile, Precision};
use kinfolio_pixels::preview::Clarity;

use crate::hashing::{HashMap, HashSet};
use crate::liking::liking;
use crate::shot::{DAY_MS, MINUTE_MS};

/// Photos that follow each other this quickly are one moment even if they differ, and similar ones within the second.
const AT_ONCE_MS: i64 = 10_000;
const SIMILAR_WITHIN_MS: i64 = 2 * MINUTE_MS;

/// Pictures whose perceptual hashes differ in at most this many bits are copies of each other.
const COPY_BITS_MAX: u32 = 8;

/// The shots of one moment whose previews are looked at.
const LOOKED_AT_MAX: usize = 8;

/// What a moment is worth besides its [`liking`]. A pick from the same day takes away more than a favourite adds, so
/// that every day with a favourite comes before the second favourite of any day.
const IN_ALBUM: f32 = 1.0;
const QUALITY: f32 = 0.9;
const FACES: f32 = 0.5;
const NEW_PERSON: f32 = 0.7;
const NEW_PLACE: f32 = 2.0;
const SAME_DAY: f32 = 5.0;
const SAME_WEEK: f32 = 1.0;
const SAME_HOUR: f32 = 1.0;

/// What a moment's quality is taken to be until its previews were looked at.
const USUAL_QUALITY: f32 = 0.8;

/// A photo that may become a highlight.
#[derive(Clone, Debug)]
pub struct Candidate {
    id: FileHash,
    exposure: Exposure,
    /// Days since 1970. `None` for a scan or another photo whose day nobody knows.
    day: Option<i64>,
    has_time: bool,
    /// Its position in whole degrees.
    area: Option<[i32; 2]>,
    people: Vec<String>,
    /// What its record says about its worth.
    merit: f32,
}

impl Candidate {
    /// `None` for what is never a highlight. `has_faces` is false without a model.
    pub fn of(photo: &PhotoFile, has_faces: bool) -> Option<Self> {
        let metadata = &photo.metadata;
        if photo.archived || photo.hidden || photo.trashed || metadata.kind == Kind::File {
            return None;
        }
        let (width, height) = photo.shown_size();
        // A wide still picture fills a cover and a screen.
        let fits = metadata.kind != Kind::Video && (height..=2 * height).contains(&width);
        let is_known_to = |precision| photo.has_date && photo.taken_at.precision <= precision;
        Some(Self {
            id: photo.id,
            exposure: Exposure {
                camera: burst::camera(metadata),
                wall_ms: photo.taken_at.wall_ms,
                likeness: metadata.likeness,
                is_in_burst: false,
            },
            day: is_known_to(Precision::Day).then(|| photo.taken_at.wall_ms.div_euclid(DAY_MS)),
            has_time: is_known_to(Precision::Time),
            area: photo
                .position
                .map(|at| [at.lat, at.lon].map(|degrees| degrees.round() as i32)),
            people: photo.people.clone(),
            merit: liking(photo.favorite, photo.rating, !photo.adjustments.is_none())
                + IN_ALBUM * f32::from(!photo.albums.is_empty())
                + FACES * f32::from(has_faces || !photo.people.is_empty())
                + 0.2 * f32::from(fits),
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

/// Tells what the chooser cannot see in a record.
pub trait Pictures {
    /// `None` if the photo must not be chosen, as a screenshot must not.
    fn clarity(&mut self, photo: &FileHash) -> Option<Clarity>;
}

impl<F: FnMut(&FileHash) -> Option<Clarity>> Pictures for F {
    fn clarity(&mut self, photo: &FileHash) -> Option<Clarity> {
        self(photo)
    }
}

struct Moment<'c> {
    /// Its shots, those with the most merit first. After a look at their previews, only the best one is left.
    shots: Vec<&'c Candidate>,
    /// `None` until that look.
    quality: Option<f32>,
    /// Its place in the order of time.
    rank: usize,
    /// What speaks for it besides its photo, after the picks so far.
    context: f32,
    /// How many moments lie between it and the nearest pick.
    gap: usize,
    has_new_place: bool,
    has_new_person: bool,
}

/// At most `count` highlights, the best one first. The same photos give the same result in any order.
pub fn choose(
    mut photos: Vec<Candidate>,
    count: usize,
    pictures: &mut impl Pictures,
) -> Vec<FileHash> {
    photos.sort_by_key(|photo| (photo.exposure.wall_ms, photo.id));
    let mut open = moments(&photos);
    let even_gap = (open.len() / count.max(1)).max(1);
    let mut chosen = Vec::new();
    let mut shown_people = HashSet::default();
    while chosen.len() < count {
        let worth = |at: &usize| open[*at].worth(even_gap);
        let Some(best) = (0..open.len()).max_by(|one, other| worth(one).total_cmp(&worth(other)))
        else {
            break;
        };
        // Previews are decoded only for the moments that would be picked if they were of the usual quality.
        if open[best].quality.is_none() {
            if !open[best].keep_best(pictures) {
                open.swap_remove(best);
            }
            continue;
        }
        let picked = open.swap_remove(best);
        let photo = picked.shots[0];
        chosen.push(photo.id);
        shown_people.extend(&photo.people);
        open.retain(|moment| !moment.shots.iter().any(|shot| shot.is_copy_of(photo)));
        for moment in &mut open {
            moment.follow(&picked, &shown_people);
        }
    }
    chosen
}

fn moments(photos: &[Candidate]) -> Vec<Moment<'_>> {
    let mut groups = Vec::<Vec<&Candidate>>::new();
    for photo in photos {
        let is_with = |other: &&Candidate| {
            let is_similar = || photo.exposure.is_similar_to(&other.exposure);
            let is_retake = photo.exposure.camera == other.exposure.camera;
            let within_ms = if is_retake {
                STACK_PAUSE_MAX_MS
            } else {
                AT_ONCE_MS
            };
            photo.apart_ms(other).is_some_and(|ms| {
                // Somebody who takes a photo every few seconds for an hour has more than one moment.
                let began_ms = groups
                    .last()
                    .and_then(|group| photo.apart_ms(group[0]))
                    .unwrap_or(0);
                ms <= within_ms && began_ms <= SIMILAR_WITHIN_MS
                    || ms <= SIMILAR_WITHIN_MS && is_similar()
            })
        };
        let goes_on = groups
            .last()
            .is_some_and(|group| group.iter().rev().take(4).any(is_with));
        match groups.last_mut() {
            Some(group) if goes_on => group.push(photo),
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
        // People take more photos on a day that matters. The middle of a trip is a better cover than the way there.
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
    fn worth(&self, even_gap: usize) -> f32 {
        // The first pick is a cover, for which a position or a name says nothing.
        let is_first = self.gap == usize::MAX;
        let news =
            NEW_PLACE * f32::from(self.has_new_place) + NEW_PERSON * f32::from(self.has_new_person);
        self.shots[0].merit
            + QUALITY * self.quality.unwrap_or(USUAL_QUALITY)
            + self.context
            + self.gap.min(even_gap) as f32 / even_gap as f32
            + if is_first { 0.0 } else { news }
    }

    /// Keeps its best shot that is clear and no document. Returns false if it has none.
    fn keep_best(&mut self, pictures: &mut impl Pictures) -> bool {
        // Those that people have marked come first. The others are spread, because a series can begin in a pocket.
        let step = self.shots.len().div_ceil(LOOKED_AT_MAX);
        let spread = self.shots.iter().skip(1).step_by(step);
        let good = self.shots[..1].iter().chain(spread).filter_map(|shot| {
            let clarity = pictures
                .clarity(&shot.id)
                .filter(|one| one.is_clear && !one.is_paper)?;
            Some((*shot, clarity.quality))
        });
        let worth = |(shot, quality): &(&Candidate, f32)| shot.merit + QUALITY * quality;
        let Some((best, quality)) = good.max_by(|one, other| worth(one).total_cmp(&worth(other)))
        else {
            return false;
        };
        (self.shots, self.quality) = (vec![best], Some(quality));
        true
    }

    /// Lowers its worth by what it has in common with a pick.
    fn follow(&mut self, picked: &Self, shown_people: &HashSet<&String>) {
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
