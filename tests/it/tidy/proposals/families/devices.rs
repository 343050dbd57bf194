//! Phones and cameras: what their clocks show, and what they write into a file.

use std::ops::Range;

use jiff::civil::{DateTime, date};
use jiff::tz::Offset;
use jiff::{SignedDuration, Timestamp};

use super::calendar::Moment;
use super::dice::Dice;
use super::family::Family;
use super::files::Exif;
use super::world::{days, minutes};

/// Make, model, the year in which it came out, and how the names of its files begin.
type Model = (&'static str, &'static str, i16, &'static str);

const PHONES: [Model; 11] = [
    ("Apple", "iPhone 5", 2012, "IMG_"),
    ("samsung", "GT-I9300", 2012, ""),
    ("LGE", "Nexus 4", 2012, "IMG_"),
    ("Apple", "iPhone 6", 2014, "IMG_"),
    ("samsung", "SM-G930F", 2016, ""),
    ("Apple", "iPhone 8", 2017, "IMG_"),
    ("HUAWEI", "ANE-LX1", 2018, "IMG_"),
    ("Apple", "iPhone 11", 2019, "IMG_"),
    ("samsung", "SM-A515F", 2019, ""),
    ("Google", "Pixel 4a", 2020, "PXL_"),
    ("Apple", "iPhone 13", 2021, "IMG_"),
];

const CAMERAS: [Model; 9] = [
    ("Canon", "Canon PowerShot A590 IS", 2008, "IMG_"),
    ("NIKON CORPORATION", "NIKON D90", 2008, "DSC_"),
    ("Panasonic", "DMC-TZ10", 2010, "P101"),
    ("FUJIFILM", "FinePix XP50", 2012, "DSCF"),
    ("SONY", "DSC-RX100", 2012, "DSC0"),
    ("OLYMPUS IMAGING CORP.", "E-M10", 2014, "P100"),
    ("GoPro", "HERO5 Black", 2016, "GOPR"),
    ("Canon", "Canon EOS M50", 2018, "IMG_"),
    ("SONY", "ILCE-6400", 2019, "DSC0"),
];

#[derive(Clone, Copy, PartialEq)]
enum Clock {
    Local,
    Home,
    /// Home time as it was on the day on which it was set, in summer and winter.
    Fixed(Offset),
}

/// A time in which a clock is far off.
struct Fault {
    during: Range<Timestamp>,
    /// What the clock showed when it began.
    face: DateTime,
    name: &'static str,
}

pub struct Device {
    model: Model,
    /// Whose phone it is. Cameras are shared.
    pub owner: Option<usize>,
    pub in_use: Range<Timestamp>,
    gps_percent: i64,
    writes_offset: bool,
    clock: Clock,
    drift: SignedDuration,
    faults: Vec<Fault>,
    number: i64,
    has_twin: bool,
}

/// A file as a device writes it.
pub struct Exposure {
    pub name: String,
    pub exif: Exif,
    pub situation: String,
}

pub fn buy(family: &Family, moments: &[Moment], dice: &mut Dice) -> Vec<Device> {
    let year = family.first_day.year();
    let mut devices: Vec<Device> = Vec::new();
    for person in 0..family.people {
        let mut phone = Device::phone(person, year, dice);
        if person == 1 && dice.chance(30) {
            (phone.model, phone.writes_offset) = (devices[0].model, devices[0].writes_offset);
        }
        if family.flies_far && dice.chance(40) {
            phone.clock = Clock::Home;
        }
        devices.push(phone);
    }
    for person in 0..family.people {
        if dice.chance(35) {
            let day = family.any_day(dice);
            let mut phone = Device::phone(person, day.year(), dice);
            phone.in_use.start = family.home(day).instant(day.at(0, 0, 0, 0));
            devices[person].in_use.end = phone.in_use.start;
            devices.push(phone);
        }
    }
    let models = Vec::from_iter(devices.iter().map(|phone| (phone.model, phone.owner)));
    for phone in &mut devices {
        phone.has_twin = models
            .iter()
            .any(|(model, owner)| *model == phone.model && *owner != phone.owner);
    }
    let mut models = Vec::from_iter(CAMERAS.into_iter().filter(|model| model.2 < year));
    for _ in 0..dice.pick(&[1, 1, 2]) {
        let model = dice.pick(&models);
        models.retain(|other| *other != model);
        let mut camera = Device::camera(model, family, dice);
        camera.break_clock(family, moments, dice);
        devices.push(camera);
    }
    devices
}

impl Device {
    fn new(model: Model, dice: &mut Dice) -> Self {
        Self {
            model,
            owner: None,
            in_use: Timestamp::MIN..Timestamp::MAX,
            gps_percent: 0,
            writes_offset: false,
            clock: Clock::Local,
            drift: SignedDuration::ZERO,
            faults: Vec::new(),
            number: dice.between(1, 9900),
            has_twin: false,
        }
    }

    fn phone(owner: usize, year: i16, dice: &mut Dice) -> Self {
        let models = Vec::from_iter(
            PHONES
                .into_iter()
                .filter(|model| (year - 5..year).contains(&model.2)),
        );
        let model = dice.pick(&models);
        Self {
            owner: Some(owner),
            gps_percent: dice.pick(if owner == 0 {
                &[97, 90, 70]
            } else {
                &[97, 85, 0]
            }),
            writes_offset: dice.chance(if model.2 >= 2016 { 90 } else { 40 }),
            ..Self::new(model, dice)
        }
    }

    fn camera(model: Model, family: &Family, dice: &mut Dice) -> Self {
        let home = family.home(family.first_day);
        let fixed = home
            .zone()
            .to_offset(home.instant(family.first_day.at(12, 0, 0, 0)));
        Self {
            writes_offset: dice.chance(if model.2 >= 2014 { 70 } else { 15 }),
            clock: dice.pick(&[Clock::Local, Clock::Home, Clock::Home, Clock::Fixed(fixed)]),
            drift: SignedDuration::from_secs(dice.between(-240, 240)),
            ..Self::new(model, dice)
        }
    }

    /// The battery runs flat, and the clock starts on its first day or is set to the wrong year.
    fn break_clock(&mut self, family: &Family, moments: &[Moment], dice: &mut Dice) {
        let built = self.model.2;
        let first_day = date(
            dice.pick(&[1970, 1980, 2000, 2001, built - 1, built, built]),
            1,
            1,
        );
        let uses = Vec::from_iter(moments.iter().filter(|moment| moment.has_cameras));
        for _ in 0..dice.pick(&[0, 1, 1, 1, 2]) {
            let moment = dice.pick(&uses);
            let opening = uses
                .iter()
                .find(|one| one.occasion.is_some() && one.occasion == moment.occasion);
            let start = opening.unwrap_or(&moment).instant - minutes(dice.pick(&[1, 3, 20, 600]));
            let (face, name) = if dice.chance(80) {
                (first_day.at(0, 0, 0, 0), "reset clock")
            } else {
                let right = family.home_at(start).local(start);
                (
                    right - jiff::Span::new().years(1),
                    "clock set to the wrong year",
                )
            };
            let during = start..start + days(dice.pick(&[3, 16, 30, 90]));
            self.faults.push(Fault { during, face, name });
        }
    }

    pub fn expose(
        &mut self,
        family: &Family,
        moment: &Moment,
        instant: Timestamp,
        dice: &mut Dice,
    ) -> Exposure {
        let local = moment.town.zone().to_offset(instant);
        let offset = match self.clock {
            Clock::Local => local,
            Clock::Home => family.home_at(instant).zone().to_offset(instant),
            Clock::Fixed(offset) => offset,
        };
        let begun = self
            .faults
            .iter()
            .filter(|fault| fault.during.contains(&instant));
        let (face, state) = match begun.max_by_key(|fault| fault.during.start) {
            Some(fault) => (
                fault.face + instant.duration_since(fault.during.start),
                fault.name,
            ),
            None if offset == local => (offset.to_datetime(instant + self.drift), "right clock"),
            None => (
                offset.to_datetime(instant + self.drift),
                "clock on home time",
            ),
        };
        let exif = Exif {
            camera: Some((self.model.0, self.model.1)),
            taken: Some(face),
            offset: self.writes_offset.then_some(offset),
            point: dice.chance(self.gps_percent).then_some(moment.point),
        };
        // The photos in between were deleted.
        self.number = (self.number + dice.pick(&[0, 0, 0, 1, 4])) % 9999 + 1;
        Exposure {
            name: self.name(face, instant),
            situation: self.situation(state, &exif),
            exif,
        }
    }

    fn situation(&self, state: &str, exif: &Exif) -> String {
        let kind = match (self.owner, self.has_twin) {
            (None, _) => "camera",
            (_, true) => "one of two like phones",
            _ => "phone",
        };
        let zone = if self.writes_offset {
            "offset"
        } else {
            "no offset"
        };
        let gps = if exif.point.is_some() {
            "GPS"
        } else {
            "no GPS"
        };
        format!("{kind}, {state}, {zone}, {gps}")
    }

    fn name(&self, face: DateTime, instant: Timestamp) -> String {
        let (make, _, _, prefix) = self.model;
        match make {
            "Google" => format!(
                "{prefix}{}{:03}.jpg",
                instant.strftime("%Y%m%d_%H%M%S"),
                self.number % 1000
            ),
            "samsung" | "LGE" | "HUAWEI" => {
                format!("{prefix}{}.jpg", face.strftime("%Y%m%d_%H%M%S"))
            }
            _ => format!("{prefix}{:04}.JPG", self.number),
        }
    }

    /// Its folder on the card or phone.
    pub fn folder(&self) -> &'static str {
        match self.model.0 {
            "Apple" => "DCIM/100APPLE",
            "Canon" => "DCIM/100CANON",
            "SONY" => "DCIM/100MSDCF",
            "GoPro" => "DCIM/100GOPRO",
            "Panasonic" => "DCIM/101_PANA",
            _ if self.owner.is_some() => "DCIM/Camera",
            _ => "DCIM/100MEDIA",
        }
    }
}
