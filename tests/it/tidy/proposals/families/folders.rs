//! How a family names its folders.

use jiff::civil::Date;

use super::calendar::{Occasion, Topic};
use super::devices::Device;
use super::dice::Dice;
use super::family::Language;

/// Each in the order of the languages.
type Word = [&'static str; 5];

const HOLIDAY: Word = ["Holiday", "Urlaub", "Vacances", "Vacaciones", "Nyaralás"];
const CHRISTMAS: Word = ["Christmas", "Weihnachten", "Noël", "Navidad", "Karácsony"];
const NEW_YEAR: Word = [
    "New Year's Eve",
    "Silvester",
    "Réveillon",
    "Nochevieja",
    "Szilveszter",
];
const BIRTHDAY: Word = [
    "Mia's birthday",
    "Geburtstag Mia",
    "Anniversaire Mia",
    "Cumple Mia",
    "Mia szülinap",
];
const PARTY: Word = ["Party", "Feier", "Fête", "Fiesta", "Buli"];
const OUTING: Word = ["Beach", "Ausflug", "Balade", "Excursión", "Kirándulás"];
const WEDDING: Word = ["Wedding", "Hochzeit", "Mariage", "Boda", "Esküvő"];
const SCHOOL: Word = [
    "School year",
    "Schuljahr",
    "Année scolaire",
    "Curso",
    "Tanév",
];
const BOX: Word = ["box", "Kiste", "boîte", "caja", "doboz"];
const OLD: Word = [
    "Old photos",
    "Alte Bilder",
    "Vieilles photos",
    "Fotos antiguas",
    "Régi képek",
];
const OTHER: Word = ["Misc", "Verschiedenes", "Divers", "Varios", "Vegyes"];
const MONTHS: [&str; 5] = [
    "January February March April May June July August September October November December",
    "Januar Februar März April Mai Juni Juli August September Oktober November Dezember",
    "janvier février mars avril mai juin juillet août septembre octobre novembre décembre",
    "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre",
    "január február március április május június július augusztus szeptember október november december",
];

pub struct Habits {
    language: Language,
    shape: i64,
    loose_shape: i64,
    /// How many of a hundred occasions get a folder.
    diligence: i64,
}

impl Habits {
    pub fn invent(language: Language, dice: &mut Dice) -> Self {
        Self {
            language,
            shape: dice.between(0, 8),
            loose_shape: dice.between(0, 5),
            diligence: dice.pick(&[15, 50, 80, 95]),
        }
    }

    fn say(&self, word: Word) -> &'static str {
        word[self.language as usize]
    }

    /// The folder of an occasion, if it has one.
    pub fn of_occasion(&self, occasion: &Occasion, dice: &mut Dice) -> Option<String> {
        let town = match self.language {
            Language::German => occasion.town.german,
            _ => occasion.town.english,
        };
        let name = match occasion.topic {
            Topic::Trip if dice.chance(30) => &format!("{} {town}", self.say(HOLIDAY)),
            Topic::Trip => town,
            Topic::Christmas => self.say(CHRISTMAS),
            Topic::NewYear => self.say(NEW_YEAR),
            Topic::Birthday => self.say(BIRTHDAY),
            Topic::Party => self.say(PARTY),
            Topic::Outing => self.say(OUTING),
        };
        dice.chance(self.diligence)
            .then(|| self.dated(name, occasion.day, dice))
    }

    /// Nobody keeps to one shape all the time.
    fn dated(&self, name: &str, day: Date, dice: &mut Dice) -> String {
        let (year, month) = (day.year(), day.month());
        let month_name = self.say(MONTHS).split(' ').nth(month as usize - 1).unwrap();
        match if dice.chance(75) {
            self.shape
        } else {
            dice.between(0, 8)
        } {
            0 => format!("{name} {year}"),
            1 => format!("{year}/{name}"),
            2 => format!("{name}/{year}"),
            3 => format!("{year}-{month:02} {name}"),
            4 => format!("{year}/{day} {name}"),
            5 => format!("{year}{month:02} {name}"),
            6 => format!("{name} {month_name} {year}"),
            7 => format!("{name} {}", day.strftime("%d.%m.%Y")),
            _ => format!("{year}/{month:02}/{name}"),
        }
    }

    /// The folder of a photo that nobody has sorted. Programs that sort by date believe the clock's `face`.
    pub fn of_loose_photo(&self, device: &Device, day: Date, face: Date) -> String {
        let owner = device
            .owner
            .map_or("SD", |person| ["Anna", "Tom", "Mia"][person]);
        match self.loose_shape {
            0 => face.strftime("%Y/%m").to_string(),
            1 => face.strftime("%Y/%Y_%m_%d").to_string(),
            2 => format!("{}/{}", day.year(), self.say(OTHER)),
            3 => format!("Backup {}/{owner}/{}", day.year() + 1, device.folder()),
            _ => format!("{owner}/{}", device.folder()),
        }
    }

    /// The folder of prints from about this day, and what it tells.
    pub fn of_prints(&self, day: Date, scanned: Date, dice: &mut Dice) -> (String, &'static str) {
        let year_of_scans = format!("Scans {}", scanned.year());
        let top = dice
            .pick(&["Scans", self.say(OLD), &year_of_scans])
            .to_owned();
        let name = self.say(dice.pick(&[HOLIDAY, WEDDING, PARTY, OUTING]));
        let autumn = day.year() - i16::from(day.month() < 9);
        match dice.between(0, 9) {
            0 => (year_of_scans, "folder names the year of scanning"),
            1 => (
                format!("{top}/{} {}", self.say(BOX), dice.between(1, 9)),
                "folder names no date",
            ),
            2 => (
                format!(
                    "{top}/{} {autumn}-{:02}",
                    self.say(SCHOOL),
                    (autumn + 1) % 100
                ),
                "folder names a school year",
            ),
            3..=5 => (
                format!("{top}/{name} {}", day.year()),
                "folder names the year",
            ),
            _ => (
                format!("{top}/{}", self.dated(name, day, dice)),
                "folder names a date",
            ),
        }
    }
}
