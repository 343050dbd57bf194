//! What a family really did: its trips, feasts and ordinary days, and the moments at which somebody took photos.

use std::ops::Range;

use jiff::Timestamp;
use jiff::civil::{Date, date};

use super::dice::Dice;
use super::family::Family;
use super::world::{Point, Town, days, km, minutes, moved};

#[derive(Clone, Copy, PartialEq)]
pub enum Topic {
    Trip,
    Christmas,
    NewYear,
    Birthday,
    Party,
    Outing,
}

pub struct Occasion {
    pub topic: Topic,
    pub town: &'static Town,
    pub day: Date,
}

#[derive(Clone)]
pub struct Moment {
    pub instant: Timestamp,
    pub town: &'static Town,
    pub point: Point,
    pub people: Vec<usize>,
    pub occasion: Option<usize>,
    pub has_cameras: bool,
    /// What is special about it, or nothing.
    pub note: &'static str,
}

/// The note of a moment that may or may not be counted to its trip.
pub const SETTING_OFF: &str = "setting off";

pub struct Track {
    pub town: &'static Town,
    pub points: Vec<(Timestamp, Point)>,
}

#[derive(Default)]
pub struct Calendar {
    pub occasions: Vec<Occasion>,
    pub moments: Vec<Moment>,
    pub tracks: Vec<Track>,
    /// Who is away from home, and when.
    absences: Vec<(Vec<usize>, Range<Timestamp>)>,
}

struct Planner<'a> {
    family: &'a Family,
    dice: &'a mut Dice,
    calendar: Calendar,
}

/// A moment gives about two and a half files.
pub fn plan(family: &Family, dice: &mut Dice) -> Calendar {
    let trips = family.years * dice.between(2, 4);
    let mut planner = Planner {
        family,
        dice,
        calendar: Calendar::default(),
    };
    for _ in 0..trips {
        planner.travel(family.size / 7 / trips);
    }
    if let Some(town) = family.second_home {
        planner.live_in_second_home(town);
    }
    planner.celebrate();
    for _ in 0..family.size / 6 {
        planner.ordinary_moment();
    }
    planner
        .calendar
        .moments
        .sort_by_key(|moment| moment.instant);
    planner.calendar
}

impl Planner<'_> {
    fn everybody(&self) -> Vec<usize> {
        (0..self.family.people).collect()
    }

    fn near(&mut self, point: Point, most_km: f64) -> Point {
        moved(point, self.dice.around(most_km), self.dice.around(most_km))
    }

    fn daytime(&mut self, town: &Town, day: Date) -> Timestamp {
        town.instant(day.at(8, 0, 0, 0)) + minutes(self.dice.between(0, 13 * 60))
    }

    fn occasion(&mut self, topic: Topic, town: &'static Town, day: Date) -> Option<usize> {
        self.calendar.occasions.push(Occasion { topic, town, day });
        Some(self.calendar.occasions.len() - 1)
    }

    /// A day from which on nobody is away for so many days, with some days at home before and after.
    fn free_day(&mut self, length: i64) -> Option<Date> {
        (0..30).find_map(|_| {
            let day = self.family.any_day(self.dice);
            let start = self.family.home(day).instant(day.at(0, 0, 0, 0));
            let is_apart = |(_, away): &(_, Range<Timestamp>)| {
                away.end + days(3) < start || start + days(length + 6) < away.start
            };
            self.calendar.absences.iter().all(is_apart).then_some(day)
        })
    }

    fn destination(&mut self, day: Date, length: i64) -> &'static Town {
        let most = match length {
            ..=3 => 900.0,
            7.. if self.dice.chance(40) => 20_000.0,
            _ => 2600.0,
        };
        let mut towns = self.family.home(day).others(120.0, most);
        towns.retain(|town| self.is_away(town));
        self.dice.pick(&towns)
    }

    fn is_away(&self, town: &Town) -> bool {
        self.family
            .homes()
            .iter()
            .all(|home| km(home.centre, town.centre) > 120.0)
    }

    /// All travel, or some stay at home, or they go to two places at once.
    fn travel(&mut self, usual_moments: i64) {
        let length = self.dice.pick(&[1, 2, 3, 3, 5, 7, 7, 10, 14]);
        let Some(day) = self.free_day(length) else {
            return;
        };
        let count = (usual_moments * (length + 5) / 11).max(3);
        let town = self.destination(day, length);
        if self.dice.chance(65) {
            return self.trip(town, day, length, self.everybody(), count);
        }
        let mut others = self.everybody();
        let alone = others.remove(self.dice.between(0, others.len() as i64 - 1) as usize);
        self.trip(town, day, length, vec![alone], count);
        let elsewhere = self.destination(day, length);
        if self.dice.chance(30) && km(town.centre, elsewhere.centre) > 800.0 {
            return self.trip(elsewhere, day, length, others, count);
        }
        for _ in 0..length.div_euclid(3) + 1 {
            let day = day + days(self.dice.between(0, length - 1));
            let instant = self.daytime(self.family.home(day), day);
            self.at_home(instant, 3.0, None, "");
        }
    }

    fn trip(
        &mut self,
        town: &'static Town,
        day: Date,
        length: i64,
        people: Vec<usize>,
        count: i64,
    ) {
        let home = self.family.home(day);
        let way = minutes(120 + (km(home.centre, town.centre) / 13.0) as i64);
        let leaving = home.instant(day.at(7, 0, 0, 0));
        let arrival = leaving + way;
        let first = town.local(arrival).date();
        let departure = town.instant((first + days(length - 1)).at(19, 0, 0, 0));
        let mut moment = Moment {
            instant: leaving + minutes(40),
            town: home,
            point: self.near(home.centre, 10.0),
            has_cameras: people.contains(&0) && self.dice.chance(80),
            people,
            occasion: self.occasion(Topic::Trip, town, first),
            note: SETTING_OFF,
        };
        self.calendar
            .absences
            .push((moment.people.clone(), leaving..departure + way));
        if self.dice.chance(25) {
            self.calendar.moments.push(moment.clone());
        }
        if self.family.flies_far && km(home.centre, town.centre) > 1_500.0 {
            self.change_planes(&moment, town, leaving + way / 2);
        }
        let shift = home
            .zone()
            .to_offset(arrival)
            .duration_until(town.zone().to_offset(arrival));
        moment.note = if shift.as_hours().abs() > 12 {
            "across the date line"
        } else {
            ""
        };
        let next = self.dice.pick(&town.others(0.0, 450.0));
        let goes_on = length >= 7 && self.is_away(next) && self.dice.chance(50);
        for number in 0..length {
            moment.town = if goes_on && number > length / 2 {
                next
            } else {
                town
            };
            let today = (count + self.dice.between(0, length - 1)) / length;
            let today = self.dice.between(today / 2, today + today / 2 + 1);
            self.day_away(&moment, first + days(number), today, &(arrival..departure));
        }
    }

    /// They take photos in the town that is nearest to the middle of their way, if that is no detour.
    fn change_planes(&mut self, start: &Moment, goal: &Town, instant: Timestamp) {
        let longer_leg =
            |hub: &Town| km(start.town.centre, hub.centre).max(km(hub.centre, goal.centre));
        let most_km = 0.58 * km(start.town.centre, goal.centre);
        let hubs = start
            .town
            .others(500.0, 20_000.0)
            .into_iter()
            .filter(|hub| longer_leg(hub) <= most_km);
        let Some(town) = hubs.min_by(|one, other| longer_leg(one).total_cmp(&longer_leg(other)))
        else {
            return;
        };
        for minute in [-20, 0, 20] {
            self.calendar.moments.push(Moment {
                instant: instant + minutes(minute),
                town,
                point: town.centre,
                note: "changing planes",
                ..start.clone()
            });
        }
    }

    fn day_away(&mut self, like: &Moment, day: Date, count: i64, stay: &Range<Timestamp>) {
        let spot = self.near(like.town.centre, 9.0);
        let start = like.town.instant(day.at(8, 0, 0, 0));
        let is_whole_day = stay.contains(&start) && stay.contains(&(start + minutes(800)));
        let is_tracked = self.family.records_tracks && is_whole_day && self.dice.chance(30);
        let route = is_tracked.then(|| self.route(like.town, start, spot));
        for _ in 0..count {
            let instant = self.daytime(like.town, day);
            let point = match &route {
                Some(route) => route[instant.duration_since(start).as_mins() as usize],
                None => self.near(spot, 1.5),
            };
            if stay.contains(&instant) {
                self.calendar.moments.push(Moment {
                    instant,
                    point,
                    ..like.clone()
                });
            }
        }
    }

    /// Where they are in each minute of a day with walks, rests and train rides. The logger sleeps during a rest.
    fn route(&mut self, town: &'static Town, start: Timestamp, spot: Point) -> Vec<Point> {
        let (mut route, mut points) = (vec![spot], Vec::new());
        let every = self.dice.pick(&[1, 2, 5]);
        while route.len() < 800 {
            let from = route[route.len() - 1];
            let (length, goal) = match self.dice.between(0, 5) {
                0 => (40, self.near(spot, 30.0)),
                1 | 2 => (self.dice.between(30, 120), from),
                _ => (self.dice.between(50, 90), self.near(from, 3.0)),
            };
            for minute in 1..=length {
                let part = minute as f64 / length as f64;
                let point = (
                    from.0 + (goal.0 - from.0) * part,
                    from.1 + (goal.1 - from.1) * part,
                );
                if minute == length || goal != from && minute % every == 0 {
                    points.push((start + minutes(route.len() as i64), point));
                }
                route.push(point);
            }
        }
        self.calendar.tracks.push(Track { town, points });
        route
    }

    fn live_in_second_home(&mut self, town: &'static Town) {
        for _ in 0..self.family.years * 12 {
            let length = self.dice.pick(&[2, 2, 3, 3, 9]);
            let Some(day) = self.free_day(length) else {
                continue;
            };
            let start = town.instant(day.at(0, 0, 0, 0));
            self.calendar
                .absences
                .push((self.everybody(), start..start + days(length)));
            for _ in 0..=length / 3 {
                let day = day + days(self.dice.between(0, length - 1));
                let moment = Moment {
                    instant: self.daytime(town, day),
                    town,
                    point: self.near(town.centre, 2.0),
                    people: self.everybody(),
                    occasion: None,
                    has_cameras: self.dice.chance(20),
                    note: "second home",
                };
                self.calendar.moments.push(moment);
            }
        }
    }

    fn celebrate(&mut self) {
        let birthday = self.dice.between(0, 360);
        for number in 0..self.family.years {
            let from = self.family.first_day + days(365 * number);
            let year = self.family.first_day.year() + number as i16;
            self.feast(Topic::Christmas, date(year, 12, 24), 16, "");
            self.feast(Topic::Birthday, from + days(birthday), 14, "");
            let day = self.family.any_day(self.dice);
            self.feast(Topic::Outing, day, 11, "");
            if self.dice.chance(60) {
                // Some take their first photo only when the fireworks begin.
                let hour = self.dice.pick(&[23, 24]);
                self.feast(Topic::NewYear, date(year, 12, 31), hour, "New Year's night");
            }
            let home = self.family.home(from);
            let zone = home.zone();
            let change = zone.following(home.instant(from.at(12, 0, 0, 0))).next();
            if let Some(change) = change.filter(|_| self.dice.chance(25)) {
                let eve = home.local(change.timestamp() - days(1)).date();
                self.feast(Topic::Party, eve, 25, "night when the clocks change");
            }
        }
    }

    fn feast(&mut self, topic: Topic, day: Date, hour: i64, note: &'static str) {
        let town = self.family.home(day);
        let occasion = self.occasion(topic, town, day);
        let mut instant = town.instant(day.at(0, 1, 0, 0)) + minutes(60 * hour);
        let first = self.calendar.moments.len();
        for _ in 0..self.dice.between(2, 3 + self.family.size / 350) {
            self.at_home(instant, 0.1, occasion, note);
            instant += minutes(self.dice.between(5, 55));
        }
        if topic == Topic::Outing {
            let (north, east) = (self.dice.around(25.0), self.dice.around(25.0));
            for moment in &mut self.calendar.moments[first..] {
                moment.point = moved(moment.point, north, east);
            }
        }
    }

    fn ordinary_moment(&mut self) {
        let day = self.family.any_day(self.dice);
        let instant = self.daytime(self.family.home(day), day);
        let most_km = self.dice.pick(&[0.1, 0.1, 3.0, 8.0]);
        self.at_home(instant, most_km, None, "");
    }

    /// A moment of those who are not away.
    fn at_home(
        &mut self,
        instant: Timestamp,
        most_km: f64,
        occasion: Option<usize>,
        note: &'static str,
    ) {
        let town = self.family.home_at(instant);
        let mut people = self.everybody();
        for (away, time) in &self.calendar.absences {
            people.retain(|person| !(time.contains(&instant) && away.contains(person)));
        }
        if people.is_empty() {
            return;
        }
        let is_left = people.len() < self.family.people;
        let moment = Moment {
            instant,
            town,
            point: self.near(town.centre, most_km),
            has_cameras: people.contains(&0) && (occasion.is_some() || self.dice.chance(20)),
            people,
            occasion,
            note: if is_left { "stayed at home" } else { note },
        };
        self.calendar.moments.push(moment);
    }
}
