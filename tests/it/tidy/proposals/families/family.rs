//! What sets a family apart: its homes, its language, its size and its years.

use jiff::Timestamp;
use jiff::civil::{Date, date};

use super::dice::Dice;
use super::world::{HOMES, TOWNS, Town, days};

#[derive(Clone, Copy, Debug)]
pub enum Language {
    English,
    German,
    French,
    Spanish,
    Hungarian,
}

pub struct Family {
    first_home: &'static Town,
    /// The day on which they move, and where to.
    removal: Option<(Date, &'static Town)>,
    pub second_home: Option<&'static Town>,
    pub language: Language,
    /// Those who have a phone. The first one carries the cameras.
    pub people: usize,
    pub first_day: Date,
    pub years: i64,
    /// Roughly how many files there will be.
    pub size: i64,
    pub records_tracks: bool,
    /// Whether they change planes on long journeys, and may leave a phone in flight mode.
    pub flies_far: bool,
}

impl Family {
    pub fn invent(dice: &mut Dice, is_small: bool) -> Self {
        let first_home = &TOWNS[dice.between(0, HOMES as i64 - 1) as usize];
        let size = if is_small {
            410
        } else {
            dice.between(390, 1500)
        };
        let years = 2 + size / 550;
        let first_day = date(
            dice.between(2013, 2023 - years) as i16,
            dice.between(1, 12) as i8,
            1,
        );
        let other = dice.pick(&first_home.others(120.0, 750.0));
        let (removal, second_home) = match dice.between(0, 9) {
            0 => (
                Some((first_day + days(years * dice.between(130, 230)), other)),
                None,
            ),
            1 | 2 => (None, Some(other)),
            _ => (None, None),
        };
        let language = match first_home.english {
            "Hamburg" | "Munich" | "Vienna" | "Kassel" => Language::German,
            "Lyon" => Language::French,
            "Madrid" => Language::Spanish,
            "Budapest" => Language::Hungarian,
            _ => Language::English,
        };
        Self {
            first_home,
            removal,
            second_home,
            language,
            people: dice.pick(&[2, 2, 3]),
            first_day,
            years,
            size,
            records_tracks: dice.chance(50),
            flies_far: false,
        }
    }

    pub fn home(&self, day: Date) -> &'static Town {
        match self.removal {
            Some((from, town)) if day >= from => town,
            _ => self.first_home,
        }
    }

    pub fn home_at(&self, instant: Timestamp) -> &'static Town {
        self.home(self.first_home.local(instant).date())
    }

    pub fn homes(&self) -> Vec<&'static Town> {
        let others = [self.removal.map(|(_, town)| town), self.second_home];
        std::iter::once(self.first_home)
            .chain(others.into_iter().flatten())
            .collect()
    }

    pub fn any_day(&self, dice: &mut Dice) -> Date {
        self.first_day + days(dice.between(0, self.years * 365 - 1))
    }

    pub fn about(&self) -> String {
        let mut text = format!(
            "{} years from {} in {}",
            self.years, self.first_day, self.first_home.english
        );
        if let Some((day, town)) = self.removal {
            text += &format!(", moves to {} on {day}", town.english);
        }
        if let Some(town) = self.second_home {
            text += &format!(", second home in {}", town.english);
        }
        text
    }
}
