//! What the generated family does in each year, and where its files end up. It has two phones and a camera without GPS.

use std::ops::Range;

use kinfolio_metadata::{Position, YearMonth};

use super::{FileKind, Truth};
use crate::Prng;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
const YEARS: Range<i16> = 2014..2024;
const FILES_PER_YEAR: usize = 200;

/// The model, the folder and the beginning of the names. The last one is the camera.
const CAMERAS: [(&str, &str, &str); 3] = [
    ("iPhone 6", "iPhone backup/DCIM/100APPLE", "IMG_"),
    ("Xperia Z3", "Old phone/DCIM/Camera", "DSC_"),
    ("Canon EOS 600D", "Canon 600D/DCIM/100CANON", "IMG_"),
];
const CAMERA: usize = 2;

type Degrees = (f64, f64);

const HOMES: [Degrees; 4] = [(52.52, 13.40), (48.14, 11.58), (53.55, 9.99), (50.94, 6.96)];

/// The name, the hours ahead of home, and the stops.
const DESTINATIONS: [(&str, i64, &[Degrees]); 10] = [
    (
        "Crete",
        1,
        &[(35.51, 24.02), (35.37, 24.47), (35.33, 25.13)],
    ),
    ("Tuscany", 0, &[(43.77, 11.26), (43.32, 11.33)]),
    ("Lisbon", -1, &[(38.72, -9.14)]),
    ("New York", -6, &[(40.75, -73.99)]),
    ("Route 66", -8, &[(35.08, -106.65), (35.20, -111.65)]),
    ("Japan", 7, &[(35.68, 139.76), (35.01, 135.77)]),
    ("Scotland", -1, &[(55.95, -3.19), (57.48, -4.22)]),
    ("Paris", 0, &[(48.86, 2.35)]),
    ("Baltic Sea", 0, &[(54.40, 13.61)]),
    ("Harz", 0, &[(51.83, 10.79)]),
];

struct Family {
    prng: Prng,
    files: Vec<Truth>,
    /// Photos for each one of a family with 2,000.
    scale: usize,
    homes: [Degrees; 2],
    moved_ms: i64,
}

pub(super) fn invent(count: usize, seed: u64) -> Vec<Truth> {
    let mut prng = Prng(seed);
    let years = (count / FILES_PER_YEAR).clamp(1, YEARS.len());
    let first = prng.below(HOMES.len());
    let mut family = Family {
        homes: [
            HOMES[first],
            HOMES[(first + 1 + prng.below(3)) % HOMES.len()],
        ],
        moved_ms: start(2017, 1) + prng.below(4 * 365) as i64 * DAY_MS,
        scale: (count / FILES_PER_YEAR / years).max(1),
        files: Vec::new(),
        prng,
    };
    family.scans();
    for (done, year) in (1..=years).zip(YEARS) {
        family.year(year, count * done / years);
    }
    family.files.truncate(count);
    family.named()
}

fn start(year: i16, month: u8) -> i64 {
    YearMonth { year, month }.wall_ms_range().start
}

impl Family {
    fn below(&mut self, limit: i64) -> i64 {
        self.prng.below(limit as usize) as i64
    }

    /// Adds a new picture. Until [`Family::named`], `#` in a path stands for its number.
    fn add(&mut self, path: &str, file: Truth) -> &mut Truth {
        let at = self.files.len();
        self.files.push(Truth {
            path: format!("Photos/{path}"),
            shot: at as u64,
            scene: at as u64,
            ..file
        });
        &mut self.files[at]
    }

    fn scans(&mut self) {
        for (folder, year, month, is_named) in [
            ("Wedding 1985", 1985, 6, true),
            ("1987/07", 1987, 7, false),
            ("Christmas 1998", 1998, 12, true),
            ("New folder (2)", 1975, 5, false),
        ] {
            for _ in 0..3 * self.scale {
                self.add(
                    &format!("Scans/{folder}/scan#.jpg"),
                    Truth {
                        taken_ms: start(year, month),
                        album: is_named.then(|| folder.to_owned()),
                        ..Truth::default()
                    },
                );
            }
        }
    }

    /// Adds a year, after which there are about `total` files.
    fn year(&mut self, year: i16, total: usize) {
        let first = self.files.len();
        let trips =
            [(5, 1..4), (7, 6..13), (10, 2..5)].map(|(month, days)| self.trip(year, month, days));
        for day in [23, 23, 23, 24, 24, 25] {
            let moment = Truth {
                event: Some(format!("Christmas {year}")),
                ..self.at_home(start(year, 12) + day * DAY_MS)
            };
            self.shoot(day as usize % 2, &moment, 0);
        }
        let day = start(year, 2) + self.below(28) * DAY_MS;
        let name = *self
            .prng
            .pick(&["Carnival", "School play", "Zoo", "Sledging"]);
        for _ in 0..4 {
            let moment = Truth {
                album: Some(format!("{name} {year}")),
                ..self.at_home(day)
            };
            self.shoot(CAMERA, &moment, 0);
        }
        for _ in 0..self.scale {
            self.leftovers(year, first);
        }
        let least = self.files.len() + 30 * self.scale;
        while self.files.len() < total.max(least) {
            let day = start(year, 1) + self.below(355) * DAY_MS;
            let phone = self.prng.below(2);
            if !trips
                .iter()
                .any(|(span, phones)| span.contains(&day) && phone < *phones)
            {
                let moment = self.at_home(day);
                self.shoot(phone, &moment, 0);
            }
        }
    }

    /// Returns its time, and how many phones came along.
    fn trip(&mut self, year: i16, month: u8, days: Range<i64>) -> (Range<i64>, usize) {
        let first = start(year, month) + self.below(30) * DAY_MS;
        let days = days.start + self.below(days.end - days.start);
        let is_long = days > 5;
        let (name, hours, stops) = *self.prng.pick(if is_long {
            &DESTINATIONS[..7]
        } else {
            &DESTINATIONS[7..]
        });
        let phones = if is_long || self.prng.chance(0.6) {
            2
        } else {
            1
        };
        let album = self
            .prng
            .chance(0.4)
            .then(|| format!("{year}-{month:02} {name}"));
        let error_ms = match self.prng.below(10) {
            0..=1 => start(2000, 1) - first - self.below(8 * HOUR_MS),
            2..=6 => -hours * HOUR_MS,
            _ => 0,
        };
        let trip = Some(self.files.len() as u64);
        for day in 0..days {
            let is_quiet = day > 0 && day < days - 1 && self.prng.chance(0.2);
            for _ in 0..if is_quiet {
                0
            } else {
                (8 / days).max(1) + self.below(2)
            } {
                let stop = stops[day as usize * stops.len() / days as usize];
                let moment = Truth {
                    trip,
                    ..self.moment(first + day * DAY_MS, stop)
                };
                let has_camera = is_long && self.prng.chance(0.8);
                if !has_camera || self.prng.chance(0.85) {
                    let phone = self.prng.below(phones);
                    self.shoot(phone, &moment, 0);
                }
                if has_camera {
                    self.shoot(
                        CAMERA,
                        &Truth {
                            album: album.clone(),
                            ..moment
                        },
                        error_ms,
                    );
                }
            }
        }
        (first..first + days * DAY_MS, phones)
    }

    fn at_home(&mut self, day_ms: i64) -> Truth {
        self.moment(day_ms, self.homes[usize::from(day_ms >= self.moved_ms)])
    }

    fn moment(&mut self, day_ms: i64, (lat, lon): Degrees) -> Truth {
        Truth {
            taken_ms: day_ms + 8 * HOUR_MS + self.below(12 * 3600) * 1000,
            position: Position::new(
                lat + self.prng.between(-0.015, 0.015),
                lon + self.prng.between(-0.015, 0.015),
            ),
            ..Truth::default()
        }
    }

    fn shoot(&mut self, camera: usize, moment: &Truth, error_ms: i64) {
        let (model, folder, prefix) = CAMERAS[camera];
        let folder = moment
            .album
            .as_ref()
            .map_or(folder.to_owned(), |album| format!("Pictures/{album}"));
        let path = format!("{folder}/{prefix}#.JPG");
        let has_gps = camera != CAMERA && self.prng.chance(0.95);
        for _ in 0..self.scale * (1 + self.prng.below(2)) {
            let taken_ms = moment.taken_ms + self.below(240) * 1000;
            // Some editors drop all metadata.
            let clock_ms = (!self.prng.chance(0.01)).then_some(taken_ms + error_ms);
            let file = self
                .add(
                    &path,
                    Truth {
                        taken_ms,
                        clock_ms,
                        camera: model.to_owned(),
                        has_gps,
                        ..moment.clone()
                    },
                )
                .clone();
            if self.prng.chance(0.04) {
                self.add(&path, file.clone()).scene = file.scene;
            }
        }
    }

    /// Copies of the photos from `first` on, and clutter.
    fn leftovers(&mut self, year: i16, first: usize) {
        for n in 0..8 {
            let original = self.prng.pick(&self.files[first..]).clone();
            if original.kind == FileKind::Photo && original.clock_ms.is_some() {
                let name = original.path.rsplit('/').next().unwrap_or_default();
                let (folder, kind) = if n < 4 {
                    ("Backup", FileKind::Photo)
                } else {
                    ("For email", FileKind::Smaller)
                };
                let path = format!("Photos/{folder}/{name}");
                if self.files[first..]
                    .iter()
                    .all(|file| file.shot != original.shot || file.path != path)
                {
                    self.files.push(Truth {
                        path,
                        kind,
                        album: None,
                        clock_ms: original.clock_ms.filter(|_| n < 6),
                        ..original
                    });
                }
            }
        }
        for (kind, path) in [
            (FileKind::Screenshot, format!("{}/IMG_#.PNG", CAMERAS[0].1)),
            (
                FileKind::Screenshot,
                format!("Old phone/Screenshots/Screenshot_{year}0314-#.png"),
            ),
            (
                FileKind::Forwarded,
                format!("Old phone/WhatsApp Images/IMG-{year}0314-WA#.jpg"),
            ),
            (FileKind::Tiny, "Downloads/1080p/icon#.jpg".to_owned()),
            (FileKind::Document, "Downloads/list#.txt".to_owned()),
        ] {
            self.add(
                &path,
                Truth {
                    kind,
                    taken_ms: start(year, 3) + 13 * DAY_MS,
                    ..Truth::default()
                },
            );
        }
    }

    /// Numbers the shots in the order in which they were taken.
    fn named(mut self) -> Vec<Truth> {
        self.files.sort_by_key(|file| (file.taken_ms, file.shot));
        for (number, copies) in
            (1..).zip(self.files.chunk_by_mut(|one, other| one.shot == other.shot))
        {
            for file in copies {
                file.path = file.path.replace('#', &format!("{number:04}"));
            }
        }
        self.files
    }
}
