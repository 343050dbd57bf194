//! A small household, its backup, and what was promised: the three sentences.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::house;
use harness::http::{Answer, Client};
use harness::library::{Household, Node, TIMEOUT, ran};
use harness::program::Program;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::promises::{Acknowledged, Photo};
use crate::safety::{Edits, edits_in};
use crate::searches::Records;

/// A household and what it has promised.
pub struct World {
    /// Its devices; those that were removed are gone.
    pub devices: Vec<Device>,
    /// Its backup.
    pub backup: Backup,
    /// All pictures that anybody has wanted to import.
    pub photos: Vec<Photo>,
    /// How many devices there ever were.
    pub made: usize,
    /// Folders with pictures whose import was begun and not seen to end, with their device.
    pub cards: Vec<Card>,
    pub dir: TempDir,
}

/// A device.
pub struct Device {
    /// Never given to another.
    pub number: usize,
    pub name: String,
    /// Its id in the ledger.
    pub id: String,
    pub home: Household,
    /// Its node and a client of that, while it is on.
    pub on: Option<(Node, Client)>,
    /// Whether it may delete originals of which there are others.
    pub drops: bool,
    /// Whether it has joined without a vote.
    pub is_observer: bool,
    /// Whether it may have agreed to something that the others do not know.
    pub owes: bool,
    /// The height that it showed last.
    pub height: u64,
    /// An old copy of its library.
    pub copy: Option<PathBuf>,
    /// Its tip and what was pending when its histories were last read.
    pub read: Option<(Value, Value)>,
    /// The records of its photos when they were last read.
    pub records: Records,
    /// Whether they may have changed since.
    pub has_news: bool,
    /// The edits that it has shown since its library was last put back.
    pub shown: Edits,
    /// Whether it is certain to know the backup.
    pub knows_backup: bool,
}

/// The backup, a folder on a disk that can be taken away.
pub struct Backup {
    /// Where the household looks for it.
    pub mounted: PathBuf,
    /// Where it is while it is unplugged.
    pub drawer: PathBuf,
    /// Whether the household uses it.
    pub used: bool,
    /// Whether it is there.
    pub plugged: bool,
    /// The edits that it was said to have, once a device has called it up to date.
    pub promised: Option<Edits>,
    /// During a mishap: the id of a photo, and the album and name that the backup was said to have for it.
    pub named: Option<(String, String)>,
    pub dir: TempDir,
}

impl Backup {
    /// Where its files are now.
    pub fn disk(&self) -> &Path {
        if self.plugged {
            &self.mounted
        } else {
            &self.drawer
        }
    }
}

/// A folder that was to be imported.
pub struct Card {
    pub device: usize,
    pub folder: PathBuf,
    /// Where it is while it is not in its slot.
    pub pocket: PathBuf,
    pub photos: Vec<usize>,
}

/// A place where an original may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CopyLocation {
    /// A device, by its number.
    Device(usize),
    Backup,
}

impl World {
    /// A household of `count` devices, all on.
    pub fn of_devices(count: usize) -> Self {
        let dir = TempDir::new().expect("a temporary folder");
        // Only a backup on another file system makes photos safe.
        let disk = harness::disk::other_disk();
        let backup = Backup {
            mounted: disk.path().join("backup"),
            drawer: disk.path().join("drawer"),
            used: false,
            plugged: true,
            promised: None,
            named: None,
            dir: disk,
        };
        fs::create_dir(&backup.mounted).expect("a folder");
        let mut world = Self {
            devices: Vec::new(),
            backup,
            photos: Vec::new(),
            made: 0,
            cards: Vec::new(),
            dir,
        };
        world.add("Here", Household::found());
        fs::copy(world.devices[0].home.recovery_key(), world.recovery_key())
            .expect("the key can be copied");
        while world.devices.len() < count {
            assert!(world.join(&[]), "a device cannot join");
        }
        until("everyone votes", || {
            let members = world.devices[0].ledger()["members"].clone();
            let mut members = members.as_array().into_iter().flatten();
            let late = members.find(|one| one["role"] != "voter" || one["reachable"] != true)?;
            Some(format!("{} does not", late["name"]))
        });
        world
    }

    /// The copy of the recovery key that outlives all devices.
    pub fn recovery_key(&self) -> PathBuf {
        self.dir.path().join("the key")
    }

    /// Takes in the device whose library this is, and switches it on.
    pub fn add(&mut self, name: &str, home: Household) {
        let mut device = Device {
            number: self.made,
            name: name.to_owned(),
            id: String::new(),
            home,
            on: None,
            drops: false,
            is_observer: false,
            owes: false,
            height: 0,
            copy: None,
            read: None,
            records: Records::new(),
            has_news: true,
            shown: Edits::new(),
            knows_backup: false,
        };
        self.made += 1;
        device.start();
        device.id = text(&device.ledger()["device"]["id"]);
        self.devices.push(device);
    }

    /// Lets a further device join by one that is on; whether that worked.
    pub fn join(&mut self, options: &[&str]) -> bool {
        let Some(host) = self.devices.iter().find(|one| one.on.is_some()) else {
            return false;
        };
        let name = format!("PC {}", self.made + 1);
        let invited = host.home.run(["invite"].iter().chain(options));
        let program = if self.made % 2 == 1 {
            Program::windows()
        } else {
            Program::built()
        };
        let newcomer = Household::nowhere_with(&program);
        let join = ["join", invited.stdout.trim(), "--device", &name];
        if invited.code != Some(0) || ran(&mut newcomer.command(join)).code != Some(0) {
            return false;
        }
        self.add(&name, newcomer);
        until("the new device shows the library", || {
            let progress = self.devices.last()?.ledger()["proving"].take();
            (!progress.is_null()).then(|| progress.to_string())
        });
        self.devices.last_mut().expect("the new device").is_observer =
            options.contains(&"--observer");
        true
    }

    /// The place of a device in the list.
    pub fn at(&self, number: usize) -> usize {
        let found = self.devices.iter().position(|one| one.number == number);
        found.expect("a device of the household")
    }

    /// Where a good copy of an original is, on devices that are off as well.
    pub fn copies(&self, photo: &Photo) -> Vec<CopyLocation> {
        let mut places = Vec::new();
        for device in &self.devices {
            if is_good(&device.home.blob(&photo.id), &photo.id) {
                places.push(CopyLocation::Device(device.number));
            }
        }
        if stored(self.backup.disk(), &photo.id)
            .iter()
            .any(|path| is_good(path, &photo.id))
        {
            places.push(CopyLocation::Backup);
        }
        places
    }

    /// Whether a good copy is in another place, and stays there whatever that device is doing.
    pub fn has_another(&self, photo: &Photo, than: CopyLocation) -> bool {
        self.copies(photo).into_iter().any(|place| match place {
            _ if place == than => false,
            CopyLocation::Device(number) => !self.devices[self.at(number)].drops,
            CopyLocation::Backup => self.backup.used,
        })
    }

    /// Whether all that a device has acknowledged would be known without it, and every original there.
    pub fn can_do_without(&self, number: usize) -> bool {
        let device = &self.devices[self.at(number)];
        let height = self.photos.iter().map(Photo::height).max();
        let mut others = self.devices.iter().filter(|one| one.number != number);
        !device.owes
            && others.any(|one| Some(one.height) >= height)
            && self.photos.iter().all(|photo| {
                let known = !photo.waits_on(&device.id);
                known && (!photo.safe || self.has_another(photo, CopyLocation::Device(number)))
            })
            && self.cards.iter().all(|card| card.device != number)
    }

    /// All that must hold after each step.
    ///
    /// # Panics
    /// One of them is not true.
    pub fn check(&mut self) {
        for photo in self.photos.iter().filter(|photo| photo.safe) {
            let places = self.copies(photo);
            assert!(
                !places.is_empty(),
                "{} was reported as safe, and no good copy is left on any device or in the backup",
                photo.name()
            );
        }
        for at in 0..self.devices.len() {
            self.read_histories(at);
            self.check_searches(at);
            self.check_safety(at);
            self.check_trash(at);
        }
    }

    fn read_histories(&mut self, at: usize) {
        let device = &mut self.devices[at];
        let Some((_, client)) = &device.on else {
            return;
        };
        let ledger = client.get("/api/v1/ledger").is(200).json();
        let state = (
            ledger["tip"].clone(),
            json!([ledger["pending"], ledger["photos"]]),
        );
        let id = &device.id;
        let fresh = |photo: &Photo| {
            let mut all = photo.acknowledged.iter();
            all.any(|one| !one.found && one.author == *id)
        };
        if device.read.as_ref() == Some(&state) && !self.photos.iter().any(fresh) {
            return;
        }
        device.has_news = true;
        device.height = ledger["height"].as_u64().unwrap_or_default();
        for photo in &mut self.photos {
            let history = client.get(&format!("/api/v1/photos/{}/history", photo.id));
            let shown = match history.status {
                404 => json!({ "height": device.height, "entries": [] }),
                _ => history.is(200).json(),
            };
            device.shown.extend(edits_in(&photo.id, &shown));
            if let Err(fault) = photo.compare(id, &shown) {
                panic!("{} is {}: {fault}", device.name, ledger["standing"]);
            }
        }
        device.read = Some(state);
    }

    /// Notes that a device has taken an edit of a photo.
    pub fn acknowledged(&mut self, photo: usize, author: &str, what: &'static str, change: Value) {
        self.photos[photo].acknowledged.push(Acknowledged {
            author: author.to_owned(),
            what,
            change,
            found: false,
        });
    }
}

impl Device {
    /// Switches it on.
    pub fn start(&mut self) {
        let node = self.home.serve();
        let client = node.client().with_hidden();
        self.on = Some((node, client));
        self.read = None;
    }

    /// Its API.
    ///
    /// # Panics
    /// It is off.
    pub fn client(&self) -> &Client {
        &self.on.as_ref().expect("it is on").1
    }

    /// What it says of itself and the household.
    pub fn ledger(&self) -> Value {
        self.client().get("/api/v1/ledger").is(200).json()
    }

    /// Asks it for something that it may refuse.
    ///
    /// # Panics
    /// It has met a fault of its own.
    pub fn ask(&self, method: &str, path: &str, body: &Value) -> Answer {
        let answer = self.client().send(method, path, body);
        let problem = String::from_utf8_lossy(&answer.body);
        assert!(
            !problem.contains("\"internal\""),
            "{method} {path}: {problem}"
        );
        answer
    }
}

/// The files of an original in a backup.
pub fn stored(backup: &Path, id: &str) -> Vec<PathBuf> {
    let folder = backup.join("originals").join(&id[..2]).join(&id[2..4]);
    let files = fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = files.map(|file| file.path());
    let is_it = |path: &PathBuf| {
        let name = path
            .file_name()
            .map(|name| name.to_string_lossy().into_owned());
        name.is_some_and(|name| name.starts_with(id))
    };
    paths.filter(is_it).collect()
}

/// Whether the original is in that file.
pub fn is_good(path: &Path, id: &str) -> bool {
    fs::read(path).is_ok_and(|bytes| sha256(&bytes) == id)
}

/// SHA-256, hex.
pub fn sha256(bytes: &[u8]) -> String {
    let sum = Sha256::digest(bytes);
    sum.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// A text in JSON; empty where there is none.
pub fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// A device that was killed keeps its claims on uploads to the backup for two minutes.
const WAIT_MAX: Duration = TIMEOUT.saturating_add(Duration::from_secs(120));

/// Lets time pass until there is no reason to wait any more. A random history cannot know how long that takes.
///
/// # Panics
/// There is one for too long.
#[track_caller]
pub fn until(what: &str, mut reason: impl FnMut() -> Option<String>) {
    let mut last = None;
    if house::is_story() {
        let mut waited = Duration::ZERO;
        last = reason();
        while last.is_some() && waited < WAIT_MAX {
            let pause = (waited / 2).max(Duration::from_millis(200));
            house::pass(pause);
            waited += pause;
            last = reason();
        }
    } else {
        harness::poll(WAIT_MAX, || {
            last = reason();
            last.is_none().then_some(())
        });
    }
    if let Some(reason) = last {
        panic!("waited in vain until {what}: {reason}");
    }
}
