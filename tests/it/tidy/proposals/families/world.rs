//! Towns with their positions and zones.

use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

/// Latitude and longitude.
pub type Point = (f64, f64);

#[derive(PartialEq)]
pub struct Town {
    pub english: &'static str,
    pub german: &'static str,
    pub centre: Point,
    /// In the POSIX form, so that no database of zones is needed.
    zone: &'static str,
}

const CENTRAL_EUROPE: &str = "CET-1CEST,M3.5.0,M10.5.0/3";
const WEST_EUROPE: &str = "GMT0BST,M3.5.0/1,M10.5.0";
const EAST_EUROPE: &str = "EET-2EEST,M3.5.0/3,M10.5.0/4";
const EAST_AMERICA: &str = "EST5EDT,M3.2.0,M11.1.0";
const MID_AMERICA: &str = "CST6CDT,M3.2.0,M11.1.0";
const WEST_AMERICA: &str = "PST8PDT,M3.2.0,M11.1.0";
const EAST_AUSTRALIA: &str = "AEST-10AEDT,M10.1.0,M4.1.0/3";
const NEW_ZEALAND: &str = "NZST-12NZDT,M9.5.0,M4.1.0/3";

/// This many of the first towns are those in which families live.
pub const HOMES: usize = 12;

pub static TOWNS: &[Town] = &[
    town("Hamburg", "Hamburg", (53.55, 9.99), CENTRAL_EUROPE),
    town("Munich", "München", (48.14, 11.58), CENTRAL_EUROPE),
    town("Vienna", "Wien", (48.21, 16.37), CENTRAL_EUROPE),
    town("Kassel", "Kassel", (51.31, 9.49), CENTRAL_EUROPE),
    town("Manchester", "Manchester", (53.48, -2.24), WEST_EUROPE),
    town("Chicago", "Chicago", (41.88, -87.70), MID_AMERICA),
    town("Seattle", "Seattle", (47.61, -122.30), WEST_AMERICA),
    town("Melbourne", "Melbourne", (-37.81, 144.96), EAST_AUSTRALIA),
    town("Auckland", "Auckland", (-36.88, 174.76), NEW_ZEALAND),
    town("Lyon", "Lyon", (45.76, 4.84), CENTRAL_EUROPE),
    town("Madrid", "Madrid", (40.42, -3.70), CENTRAL_EUROPE),
    town("Budapest", "Budapest", (47.50, 19.04), CENTRAL_EUROPE),
    town("Berlin", "Berlin", (52.52, 13.40), CENTRAL_EUROPE),
    town("Stralsund", "Ostsee", (54.30, 13.07), CENTRAL_EUROPE),
    town("Freiburg", "Freiburg", (47.99, 7.85), CENTRAL_EUROPE),
    town("Innsbruck", "Innsbruck", (47.27, 11.39), CENTRAL_EUROPE),
    town("Prague", "Prag", (50.08, 14.43), CENTRAL_EUROPE),
    town("Amsterdam", "Amsterdam", (52.36, 4.90), CENTRAL_EUROPE),
    town("Copenhagen", "Kopenhagen", (55.68, 12.55), CENTRAL_EUROPE),
    town("Paris", "Paris", (48.86, 2.35), CENTRAL_EUROPE),
    town("Avignon", "Avignon", (43.95, 4.81), CENTRAL_EUROPE),
    town("Verona", "Gardasee", (45.44, 10.99), CENTRAL_EUROPE),
    town("Siena", "Toskana", (43.32, 11.33), CENTRAL_EUROPE),
    town("Rome", "Rom", (41.90, 12.50), CENTRAL_EUROPE),
    town("Split", "Split", (43.52, 16.45), CENTRAL_EUROPE),
    town("Mallorca", "Mallorca", (39.62, 2.95), CENTRAL_EUROPE),
    town("Valencia", "Valencia", (39.47, -0.39), CENTRAL_EUROPE),
    town("Seville", "Sevilla", (37.39, -5.99), CENTRAL_EUROPE),
    town("Lisbon", "Lissabon", (38.74, -9.15), WEST_EUROPE),
    town("London", "London", (51.51, -0.12), WEST_EUROPE),
    town("Edinburgh", "Edinburgh", (55.94, -3.19), WEST_EUROPE),
    town("Dublin", "Dublin", (53.35, -6.27), WEST_EUROPE),
    town("Crete", "Kreta", (35.28, 25.10), EAST_EUROPE),
    town("Athens", "Athen", (37.98, 23.73), EAST_EUROPE),
    town("Helsinki", "Helsinki", (60.20, 24.94), EAST_EUROPE),
    town("New York", "New York", (40.76, -73.97), EAST_AMERICA),
    town("Toronto", "Toronto", (43.68, -79.39), EAST_AMERICA),
    town("Orlando", "Orlando", (28.54, -81.38), EAST_AMERICA),
    town("Madison", "Madison", (43.07, -89.40), MID_AMERICA),
    town("Nashville", "Nashville", (36.16, -86.78), MID_AMERICA),
    town("Portland", "Portland", (45.52, -122.68), WEST_AMERICA),
    town("Vancouver", "Vancouver", (49.25, -123.10), WEST_AMERICA),
    town(
        "San Francisco",
        "San Francisco",
        (37.76, -122.44),
        WEST_AMERICA,
    ),
    town("Spokane", "Spokane", (47.66, -117.42), WEST_AMERICA),
    town("Sydney", "Sydney", (-33.88, 151.19), EAST_AUSTRALIA),
    town("Canberra", "Canberra", (-35.28, 149.13), EAST_AUSTRALIA),
    town("Hobart", "Hobart", (-42.88, 147.31), EAST_AUSTRALIA),
    town("Rotorua", "Rotorua", (-38.14, 176.24), NEW_ZEALAND),
    town("Wellington", "Wellington", (-41.29, 174.77), NEW_ZEALAND),
    town("Queenstown", "Queenstown", (-45.03, 168.67), NEW_ZEALAND),
    town("Hawaii", "Hawaii", (21.33, -157.85), "HST10"),
    town("Tokyo", "Tokio", (35.68, 139.73), "JST-9"),
    town("Bangkok", "Bangkok", (13.75, 100.52), "ICT-7"),
    town("Delhi", "Delhi", (28.61, 77.21), "IST-5:30"),
    town("Cape Town", "Kapstadt", (-33.95, 18.48), "SAST-2"),
    town("Cairns", "Cairns", (-16.92, 145.75), "AEST-10"),
];

const fn town(
    english: &'static str,
    german: &'static str,
    centre: Point,
    zone: &'static str,
) -> Town {
    Town {
        english,
        german,
        centre,
        zone,
    }
}

impl Town {
    pub fn zone(&self) -> TimeZone {
        TimeZone::posix(self.zone).unwrap()
    }

    pub fn local(&self, instant: Timestamp) -> DateTime {
        self.zone().to_datetime(instant)
    }

    pub fn instant(&self, local: DateTime) -> Timestamp {
        self.zone().to_timestamp(local).unwrap()
    }

    /// The towns from `least` to `most` kilometres away.
    pub fn others(&self, least: f64, most: f64) -> Vec<&'static Town> {
        let is_within = |town: &&Town| (least..most).contains(&km(self.centre, town.centre));
        TOWNS.iter().filter(is_within).collect()
    }
}

pub fn km(one: Point, other: Point) -> f64 {
    let half = |degrees: f64| (degrees.to_radians() / 2.0).sin().powi(2);
    let narrowing = one.0.to_radians().cos() * other.0.to_radians().cos();
    12_742.0
        * (half(one.0 - other.0) + narrowing * half(one.1 - other.1))
            .sqrt()
            .asin()
}

/// The point so many kilometres to the north and east.
pub fn moved(from: Point, north: f64, east: f64) -> Point {
    (
        from.0 + north / 111.2,
        from.1 + east / 111.2 / from.0.to_radians().cos(),
    )
}

pub fn minutes(count: i64) -> SignedDuration {
    SignedDuration::from_mins(count)
}

pub fn days(count: i64) -> SignedDuration {
    SignedDuration::from_hours(24 * count)
}
