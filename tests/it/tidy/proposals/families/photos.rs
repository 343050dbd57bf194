//! The files that a family has gathered, each with what is true about it.

use std::collections::HashSet;

use jiff::civil::{Date, DateTime, date};
use jiff::{SignedDuration, Timestamp};

use super::calendar::{self, Calendar, Moment, SETTING_OFF, Topic};
use super::devices::{self, Device};
use super::dice::Dice;
use super::family::Family;
use super::files::{self, Exif};
use super::folders::Habits;
use super::world::{Point, Town, days};

const SCANNERS: [(&str, &str); 5] = [
    ("EPSON", "Perfection V600"),
    ("Canon", "CanoScan LiDE 220"),
    ("HP", "HP Scanjet G4050"),
    ("Plustek", "OpticFilm 8200i"),
    ("Brother", "MFC-J5320DW"),
];

/// The families below this seed stay as they are, so that versions can be compared on them.
const FLYING_FROM_SEED: u64 = 100_000;

/// Widths in pixels. A file that names no camera must not be as small as an icon.
const TINY: usize = 64;
const MEDIUM: usize = 384;
const LARGE: usize = 640;

#[derive(Clone)]
pub struct Photo {
    pub path: String,
    pub exif: Exif,
    /// Files with the same scene show the same picture.
    pub scene: u64,
    pub width: usize,
    pub situation: String,
    /// The true local time.
    pub taken: DateTime,
    /// The true place. Nobody knows that of a print.
    pub place: Option<(&'static Town, Point)>,
    pub trip: Option<usize>,
    /// Whether its trip is complete without it.
    pub is_optional: bool,
    /// Whether it is a messenger's copy of another photo.
    pub is_copy: bool,
}

#[derive(Default)]
pub struct Pile {
    pub about: String,
    pub photos: Vec<Photo>,
    /// Further paths of photos, by their place in the list.
    pub backups: Vec<(String, usize)>,
    /// The paths and texts of GPX files.
    pub tracks: Vec<(String, String)>,
}

impl Pile {
    pub fn files(&self) -> usize {
        self.photos.len() + self.backups.len() + self.tracks.len()
    }
}

struct Gatherer<'a> {
    family: &'a Family,
    calendar: &'a Calendar,
    habits: Habits,
    /// The folder of each occasion.
    folders: Vec<Option<String>>,
    dice: Dice,
    paths: HashSet<String>,
    pile: Pile,
}

pub fn invent(seed: u64, is_small: bool) -> Pile {
    let mut dice = Dice::new(seed);
    let mut family = Family::invent(&mut dice, is_small);
    family.flies_far = seed >= FLYING_FROM_SEED;
    let family = &family;
    let calendar = &calendar::plan(family, &mut dice);
    let mut devices = devices::buy(family, &calendar.moments, &mut dice);
    let habits = Habits::invent(family.language, &mut dice);
    let folders = calendar
        .occasions
        .iter()
        .map(|one| habits.of_occasion(one, &mut dice))
        .collect();
    let pile = Pile {
        about: family.about(),
        ..Pile::default()
    };
    let mut gatherer = Gatherer {
        family,
        calendar,
        habits,
        folders,
        dice,
        paths: HashSet::new(),
        pile,
    };
    let messenger_percent = gatherer.dice.pick(&[0, 5, 10, 20]);
    for moment in &calendar.moments {
        gatherer.photograph(moment, &mut devices);
        if gatherer.dice.chance(messenger_percent) {
            gatherer.exchange(moment);
        }
    }
    gatherer.scan();
    gatherer.back_up();
    gatherer.save_tracks();
    gatherer.pile
}

impl Gatherer<'_> {
    fn add(&mut self, folder: &str, name: &str, mut photo: Photo) {
        photo.path = format!("{folder}/{name}");
        let mut number = 1;
        while !self.paths.insert(photo.path.to_lowercase()) {
            number += 1;
            let (stem, ending) = name.rsplit_once('.').unwrap();
            photo.path = format!("{folder}/{stem} ({number}).{ending}");
        }
        self.pile.photos.push(photo);
    }

    fn bare_photo(&mut self, taken: DateTime, situation: String) -> Photo {
        Photo {
            path: String::new(),
            exif: Exif::default(),
            scene: self.dice.between(0, 1 << 60) as u64,
            width: MEDIUM,
            situation,
            taken,
            place: None,
            trip: None,
            is_optional: true,
            is_copy: false,
        }
    }

    fn photo_at(&mut self, moment: &Moment, instant: Timestamp, situation: &str) -> Photo {
        let situation = format!("{situation}, {}", moment.note)
            .trim_end_matches(", ")
            .to_owned();
        let is_trip = |occasion: &usize| self.calendar.occasions[*occasion].topic == Topic::Trip;
        Photo {
            place: Some((moment.town, moment.point)),
            trip: moment.occasion.filter(is_trip),
            ..self.bare_photo(moment.town.local(instant), situation)
        }
    }

    fn folder_of(&self, moment: &Moment) -> Option<String> {
        self.folders[moment.occasion?].clone()
    }

    /// One of those who are there takes out a phone, or a camera, or both.
    fn photograph(&mut self, moment: &Moment, devices: &mut [Device]) {
        let uses_camera = moment.has_cameras && self.dice.chance(60);
        let person = self.dice.pick(&moment.people);
        let uses_phone = !uses_camera || self.dice.chance(55);
        let cameras = Vec::from_iter((0..devices.len()).filter(|at| devices[*at].owner.is_none()));
        let camera = self.dice.pick(&cameras);
        for (at, device) in devices.iter_mut().enumerate() {
            let is_used = match device.owner {
                None => uses_camera && at == camera,
                Some(owner) if owner == person => uses_phone,
                Some(owner) => moment.people.contains(&owner) && self.dice.chance(12),
            };
            if is_used && device.in_use.contains(&moment.instant) {
                let mut instant = moment.instant;
                for _ in 0..self.dice.pick(&[1, 1, 1, 2, 2, 3]) {
                    instant += SignedDuration::from_secs(self.dice.between(3, 90));
                    self.shoot(moment, instant, device);
                }
            }
        }
    }

    fn shoot(&mut self, moment: &Moment, instant: Timestamp, device: &mut Device) {
        let exposure = device.expose(self.family, moment, instant, &mut self.dice);
        let mut photo = self.photo_at(moment, instant, &exposure.situation);
        // The photos of the last person's phone are never sorted.
        let sorted = self
            .folder_of(moment)
            .filter(|_| device.owner != Some(self.family.people - 1));
        if let Some(folder) = sorted.as_ref().filter(|_| self.dice.chance(2)) {
            photo.situation = "saved by an editor without EXIF".to_owned();
            let name = format!("edit{}.jpg", self.dice.between(1, 99));
            return self.add(folder, &name, photo);
        }
        let face = exposure.exif.taken.unwrap().date();
        let mut folder =
            sorted.unwrap_or_else(|| self.habits.of_loose_photo(device, photo.taken.date(), face));
        let anywhere = self.dice.between(0, self.folders.len() as i64 - 1) as usize;
        if let Some(other) = self.folders[anywhere]
            .as_ref()
            .filter(|_| self.dice.chance(1))
        {
            folder.clone_from(other);
            photo.situation += ", misfiled";
        }
        (photo.exif, photo.width) = (exposure.exif, TINY);
        photo.is_optional = moment.note == SETTING_OFF;
        self.add(&folder, &exposure.name, photo);
    }

    /// They send their last photo, or get one from a friend who was there. A messenger removes the EXIF.
    fn exchange(&mut self, moment: &Moment) {
        let mut photo = self.photo_at(moment, moment.instant, "received by messenger");
        let mut folder = "WhatsApp/Media/WhatsApp Images".to_owned();
        let sent = photo.taken + days(self.dice.pick(&[0, 0, 0, 0, 1]));
        if self.dice.chance(35) {
            let original = self.pile.photos.last_mut().unwrap();
            original.width = LARGE;
            (photo.scene, photo.is_copy) = (original.scene, true);
            photo.situation = "messenger's copy".to_owned();
            folder += "/Sent";
        } else if self.dice.chance(50) {
            folder = self
                .folder_of(moment)
                .unwrap_or_else(|| self.dice.pick(&["Bluetooth", "AirDrop"]).to_owned());
        }
        let name = match self.dice.between(0, 4) {
            0 => sent
                .strftime("WhatsApp Image %Y-%m-%d at %H.%M.%S.jpeg")
                .to_string(),
            1 => sent.strftime("signal-%Y-%m-%d-%H%M%S.jpg").to_string(),
            _ => format!(
                "IMG-{}-WA{:04}.jpg",
                sent.strftime("%Y%m%d"),
                self.dice.between(0, 20)
            ),
        };
        self.add(&folder, &name, photo);
    }

    /// A scanner writes its name and the time of scanning, or one of them, or nothing.
    fn scan(&mut self) {
        let scanner = self.dice.pick(&SCANNERS);
        let (is_named, is_dated) = (self.dice.chance(70), self.dice.chance(70));
        let prefix = self.dice.pick(&["scan", "img", "Scan_", "IMG_", "Image "]);
        let mut scanned = self.family.any_day(&mut self.dice).at(19, 0, 0, 0);
        let mut number = 0;
        for _ in 0..self.dice.pick(&[0, 2, 3, 4]) + self.family.size / 700 {
            let day = self.day_of_prints();
            let (folder, told) = self.habits.of_prints(day, scanned.date(), &mut self.dice);
            for _ in 0..self.dice.between(3, 6 + self.family.size / 90) {
                number += 1;
                scanned += SignedDuration::from_secs(self.dice.between(40, 150));
                let situation =
                    format!("scan, scanner named: {is_named}, dated: {is_dated}, {told}");
                let mut photo = self.bare_photo(day.at(12, 0, 0, 0), situation);
                photo.exif.camera = is_named.then_some(scanner);
                photo.exif.taken = is_dated.then_some(scanned);
                self.add(&folder, &format!("{prefix}{number:04}.jpg"), photo);
            }
            scanned += days(self.dice.pick(&[0, 1, 7]));
        }
    }

    fn day_of_prints(&mut self) -> Date {
        date(1962, 1, 1) + days(self.dice.between(0, 44 * 365))
    }

    fn back_up(&mut self) {
        let count = self.dice.between(0, self.family.size / 30) as usize;
        let first = self
            .dice
            .between(0, (self.pile.photos.len() - count) as i64) as usize;
        for at in first..first + count {
            let path = format!("Backup 2024/{}", self.pile.photos[at].path);
            self.pile.backups.push((path, at));
        }
    }

    fn save_tracks(&mut self) {
        let form = self.dice.pick(&files::TRACK_TIMES);
        for (number, track) in self.calendar.tracks.iter().enumerate() {
            let path = format!("GPS/Track_{number:03}.gpx");
            self.pile.tracks.push((path, files::gpx(track, form)));
        }
    }
}
