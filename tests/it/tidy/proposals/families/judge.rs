//! Compares a tidied library with the truth about its family.

use std::collections::{BTreeMap, HashSet};
use std::fmt;

use jiff::civil::DateTime;
use serde_json::Value;

use super::photos::{Photo, Pile};
use super::tidying::{Outcome, Shown, members};
use super::world::km;

/// A position that is further off is in another town.
const MOST_KM: f64 = 15.0;
/// A time is right within the first of these minutes, and wrong beyond the second.
const RIGHT_MINUTES: i64 = 10;
const WRONG_MINUTES: i64 = 30;

#[derive(Clone, Copy, Default)]
pub struct Share {
    part: usize,
    all: usize,
}

impl Share {
    fn count(&mut self, is_part: bool) {
        self.part += usize::from(is_part);
        self.all += 1;
    }

    fn add(&mut self, other: Self) {
        self.part += other.part;
        self.all += other.all;
    }

    pub fn percent(self) -> f64 {
        100.0 * self.part as f64 / self.all.max(1) as f64
    }
}

impl fmt::Display for Share {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{}/{} = {:.2} %", self.part, self.all, self.percent())
    }
}

/// A messenger's copies of other photos are in none of them.
#[derive(Default)]
pub struct Figures {
    /// Photos that end in their true month, or in their true year if they show no more, or were asked about.
    pub dated_or_asked: Share,
    year_only: usize,
    only_asked: usize,
    /// Of the photos that were imported into their true month or year, those that were asked about.
    pub asked_in_vain: Share,
    pub right_trips: Share,
    /// Of the dates and places that were right after the import, those that are wrong now.
    pub spoiled: Share,
    /// Photos that had no place, and have got a wrong one.
    wrongly_placed: usize,
}

impl Figures {
    pub fn add(&mut self, other: &Self) {
        self.dated_or_asked.add(other.dated_or_asked);
        self.asked_in_vain.add(other.asked_in_vain);
        self.right_trips.add(other.right_trips);
        self.spoiled.add(other.spoiled);
        self.year_only += other.year_only;
        self.only_asked += other.only_asked;
        self.wrongly_placed += other.wrongly_placed;
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "true month or asked {} ", self.dated_or_asked)?;
        write!(
            to,
            "({} year only, {} only asked); ",
            self.year_only, self.only_asked
        )?;
        write!(
            to,
            "right but asked {}; trips {}; ",
            self.asked_in_vain, self.right_trips
        )?;
        write!(
            to,
            "became wrong {}; wrong guesses of a place {}",
            self.spoiled, self.wrongly_placed
        )
    }
}

struct Judge<'a> {
    outcome: &'a Outcome,
    photos: BTreeMap<&'a str, &'a Photo>,
    /// What the library calls the country of each town, learned from the photos with GPS.
    countries: HashSet<(&'a str, &'a str)>,
    figures: Figures,
    misses: Vec<String>,
}

/// The figures, and a line for each miss.
pub fn judge(pile: &Pile, outcome: &Outcome) -> (Figures, Vec<String>) {
    let all = || outcome.ids.iter().map(String::as_str).zip(&pile.photos);
    let countries = all()
        .filter_map(|(id, photo)| Some((photo.place?.0.english, country(&outcome.before[id])?)));
    let mut judge = Judge {
        outcome,
        photos: all().collect(),
        countries: countries.collect(),
        figures: Figures::default(),
        misses: Vec::new(),
    };
    let mut trips = BTreeMap::<usize, Vec<(&str, &Photo)>>::new();
    for (id, photo) in all() {
        if !photo.is_copy {
            judge.date(id, photo);
            judge.place(id, photo);
        }
        if let Some(trip) = photo.trip {
            trips.entry(trip).or_default().push((id, photo));
        }
    }
    for photos in trips.values() {
        judge.trip(photos);
    }
    (judge.figures, judge.misses)
}

fn country(shown: &Shown) -> Option<&str> {
    shown
        .place
        .rsplit(", ")
        .next()
        .filter(|name| !name.is_empty())
}

fn is_in_true_month(shown: &Shown, photo: &Photo) -> bool {
    let month = shown.taken.get(..7).unwrap_or(&shown.taken);
    !month.is_empty() && photo.taken.to_string().starts_with(month)
}

fn is_within(minutes: i64, shown: &Shown, photo: &Photo) -> bool {
    let is_near = |time: DateTime| time.duration_since(photo.taken).as_mins().abs() <= minutes;
    shown.taken.contains(':') && shown.taken.parse().is_ok_and(is_near)
}

impl<'a> Judge<'a> {
    fn miss(&mut self, what: &str, photo: &Photo, values: &str) {
        self.misses.push(format!(
            "{what} [{}] {}: {values}",
            photo.situation, photo.path
        ));
    }

    fn date(&mut self, id: &str, photo: &Photo) {
        let (before, after) = (&self.outcome.before[id], self.outcome.after.get(id));
        let now = after.map_or("in the trash", |shown| &shown.taken);
        let values = format!("true {}, imported {}, now {now}", photo.taken, before.taken);
        let is_asked = self.outcome.asked.contains(id);
        let is_right = after.is_some_and(|shown| is_in_true_month(shown, photo));
        self.figures.dated_or_asked.count(is_right || is_asked);
        self.figures.year_only += usize::from(is_right && now.len() == 4);
        self.figures.only_asked += usize::from(!is_right && is_asked);
        if !is_right && !is_asked {
            self.miss("wrong month", photo, &values);
        }
        if !is_in_true_month(before, photo) {
            return;
        }
        self.figures.asked_in_vain.count(is_asked);
        if is_asked {
            self.miss("right but asked", photo, &values);
        }
        let lost_its_time = is_within(RIGHT_MINUTES, before, photo)
            && !after.is_some_and(|shown| is_within(WRONG_MINUTES, shown, photo));
        self.figures.spoiled.count(!is_right || lost_its_time);
        if !is_right || lost_its_time {
            self.miss("date became wrong", photo, &values);
        }
    }

    fn place(&mut self, id: &str, photo: &Photo) {
        let Some(after) = self.outcome.after.get(id) else {
            return;
        };
        let had_place = self.outcome.before[id].point.is_some();
        let is_wrong = match (photo.place, after.point) {
            (Some((_, truth)), Some(point)) => km(truth, point) > MOST_KM,
            (Some((town, _)), None) => had_place || self.is_in_other_country(town.english, after),
            // Whatever place a print gets is that of the family decades later.
            (None, point) => point.is_some() || !after.place.is_empty(),
        };
        if had_place {
            self.figures.spoiled.count(is_wrong);
        } else if is_wrong {
            self.figures.wrongly_placed += 1;
        }
        if is_wrong {
            let truth = photo.place.map(|(town, point)| (town.english, point));
            let values = format!(
                "true {truth:.3?} at {}, now {} {:.3?}",
                photo.taken, after.place, after.point
            );
            self.miss("place became wrong", photo, &values);
        }
    }

    fn is_in_other_country(&self, town: &str, shown: &Shown) -> bool {
        let is_known = self.countries.iter().any(|(known, _)| *known == town);
        is_known && country(shown).is_some_and(|name| !self.countries.contains(&(town, name)))
    }

    /// A trip counts if the travellers took at least six photos there, and one of them has a position. It is right
    /// if one proposal begins on the local day of its first photo and ends on that of its last, and if the missing and
    /// the foreign photos together are at most a tenth of its own.
    ///
    /// It may have or lack photos of setting off, files without EXIF, and photos that were asked about.
    fn trip(&mut self, photos: &[(&str, &Photo)]) {
        let mut own = photos.to_vec();
        own.retain(|(_, photo)| !photo.is_optional);
        let size = own.len();
        if size < 6 || own.iter().all(|(_, photo)| photo.exif.point.is_none()) {
            return;
        }
        let (town, (from, to)) = (own[0].1.place.unwrap().0.english, span(&own));
        let name = format!("trip to {town}, {from} to {to}, {size} photos");
        let Some(proposal) = closest(&self.outcome.trips, &own) else {
            self.figures.right_trips.count(false);
            return self.misses.push(format!("{name}: not proposed"));
        };
        let has: HashSet<&str> = members(proposal).collect();
        own.retain(|(id, _)| has.contains(id) || !self.outcome.asked.contains(*id));
        let wrong = self.wrong_members(&own, &has);
        let (whole, needed) = (span(photos), span(&own));
        let day = |end: &str| String::from_iter(proposal[end].as_str().unwrap().chars().take(10));
        let (first, last) = (day("first"), day("last"));
        let is_right = (whole.0..=needed.0).contains(&first)
            && (needed.1..=whole.1).contains(&last)
            && wrong.len() <= size / 10;
        self.figures.right_trips.count(is_right);
        if !is_right {
            let title = &proposal["title"];
            self.misses
                .push(format!("{name}: proposed {title}, {first} to {last}"));
            for (what, photo) in wrong {
                self.miss(what, photo, &format!("true {}", photo.taken));
            }
        }
    }

    fn wrong_members(
        &self,
        own: &[(&str, &'a Photo)],
        has: &HashSet<&str>,
    ) -> Vec<(&'static str, &'a Photo)> {
        let missing = own.iter().filter(|(id, _)| !has.contains(id));
        let mut wrong = Vec::from_iter(missing.map(|(_, photo)| ("  missing", *photo)));
        for (id, photo) in &self.photos {
            if has.contains(id) && photo.trip != own[0].1.trip {
                wrong.push(("  foreign", photo));
            }
        }
        wrong.sort_by_key(|(_, photo)| photo.taken);
        wrong
    }
}

/// The proposal that has the most of these photos.
fn closest<'a>(proposals: &'a [Value], photos: &[(&str, &Photo)]) -> Option<&'a Value> {
    let ids: HashSet<&str> = photos.iter().map(|(id, _)| *id).collect();
    let overlap = |one: &&Value| members(one).filter(|id| ids.contains(id)).count();
    proposals
        .iter()
        .filter(|one| overlap(one) > 0)
        .max_by_key(overlap)
}

/// The first and the last true day.
fn span(photos: &[(&str, &Photo)]) -> (String, String) {
    let days = || {
        photos
            .iter()
            .map(|(_, photo)| photo.taken.date().to_string())
    };
    (days().min().unwrap(), days().max().unwrap())
}
