//! A family whose photos stay in its own folders, while its disks and its PC come and go.
//!
//! The files on the disks are the truth, also on those in the drawer. After every step Kinfolio is compared with them:
//! while the status is green, each photo that was put into a followed folder is in the library, and nothing that still
//! exists is called deleted. Nothing is copied without a question, and no file in the family's folders is touched.

mod answers;
mod checks;
mod disks;
mod files;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use harness::drives::Drive;
use harness::house::{self, days, seconds};
use harness::library::{Household, Node, ran};
use harness::prng::Prng;
use serde_json::Value;

use crate::history::Scene;
use crate::step::{Event, Kind, PlannedStep};
use crate::world::sha256;

/// The letters that disks get. There are few, so that a disk often gets the letter of another.
const LETTERS: std::ops::RangeInclusive<char> = 'D'..='P';

/// The family's PC, its disks, and what it has put there.
pub struct Family {
    /// `None` while the PC is off. It is dropped before the folders that it uses.
    node: Option<Node>,
    /// A second PC, which stays on and has none of the disks.
    laptop: Option<(Node, Household)>,
    backup: Drive,
    disks: Vec<Disk>,
    pc: Household,
    folders: Vec<Folder>,
    /// The bytes of each picture that the family has ever had, by its id.
    pictures: BTreeMap<String, Vec<u8>>,
    /// The ids of those that the library has shown.
    known: BTreeSet<String>,
    /// The ids of those that the library may copy, because the family has deleted them or given them up.
    let_go: BTreeSet<String>,
    /// How many PCs, folders and pictures were named so far.
    named: usize,
}

struct Disk {
    drive: Drive,
    role: Role,
    /// For how long the PC has not seen it.
    days_away: u32,
    /// Whether the PC has seen it since the family began to use it.
    is_noticed: bool,
    /// Whether a folder was moved to it or on it since the PC has last seen it.
    has_unseen_move: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    /// The family keeps photos on it.
    Photos,
    /// Its files were copied to another disk, which the family uses now.
    Retired,
    /// A camera's card or a stick.
    Stranger,
    /// It is dead, with all its files.
    Lost,
}

/// Where the family keeps some photos.
struct Folder {
    /// Its place in the list of disks. `None` for the PC's home folder.
    disk: Option<usize>,
    /// Its path on that.
    path: PathBuf,
    /// Whether the family expects new photos in it to be added.
    is_followed: bool,
}

impl Scene for Family {
    fn found(seed: u64) -> Self {
        let pc = Household::found().with_drives();
        let mut backup = Drive::blank();
        let folder = backup.plug(&pc, 'E').join("Kinfolio Backup");
        fs::create_dir(&folder).unwrap();
        let node = Some(pc.serve());
        ran(pc
            .command(["household", "--encrypt-bucket", "no", "--bucket"])
            .arg(folder))
        .succeeded();
        let laptop = seed.is_multiple_of(3).then(|| {
            let laptop = pc.joined("Laptop").with_drives();
            (laptop.serve(), laptop)
        });
        let mut family = Self {
            node,
            laptop,
            backup,
            disks: Vec::new(),
            pc,
            folders: Vec::new(),
            pictures: BTreeMap::new(),
            known: BTreeSet::new(),
            let_go: BTreeSet::new(),
            named: 0,
        };
        family.follow_new_folder(&mut Prng::new(seed));
        family.check();
        family
    }

    fn perform(&mut self, step: &PlannedStep) -> Option<String> {
        let Kind::Folders(event) = step.kind else {
            return None;
        };
        let prng = &mut Prng::new(step.roll);
        match event {
            Event::NewFolder => self.follow_new_folder(prng),
            Event::NewPhotos => self.put_new_photos(prng),
            Event::DeleteFile => self.delete_file(prng),
            Event::MoveFolder => self.move_folder(prng),
            Event::MovePart => self.move_part(prng),
            Event::Unplug => self.unplug(prng),
            Event::Plug => self.plug_any(prng),
            Event::Swap => self.swap(prng),
            Event::Clone => self.clone_disk(prng),
            Event::LoseDisk => self.lose_disk(prng),
            Event::MoveBackup => Some(self.move_backup(prng)),
            Event::ReplacePc => self.replace_pc(prng),
            Event::Answer => Some(self.answer_all(prng)),
            Event::Off => {
                house::switch_off(self.node.take()?);
                Some("the PC is switched off".to_owned())
            }
            Event::Kill => {
                self.node.take()?.kill();
                Some("the PC loses its power".to_owned())
            }
            Event::On => self.node.is_none().then(|| {
                self.switch_on();
                "the PC is switched on".to_owned()
            }),
            Event::Months => Some(self.let_months_pass()),
        }
    }

    fn check(&mut self) {
        let before = self.files_on_disks();
        wait();
        assert!(
            self.files_on_disks() == before,
            "the family's files were touched"
        );
        if self.node.is_some() {
            self.check_promises();
        }
    }

    fn settle(&mut self) {
        self.answer_all(&mut Prng::new(0));
        self.check();
        self.check_all_is_well();
        // An original that is opened while its disk is away comes from the backup, and stays.
        self.let_go.extend(&self.known - &self.existing());
    }

    fn statuses(&self) -> String {
        if self.node.is_none() {
            return "The PC is off.".to_owned();
        }
        let folders = self.listed().into_iter().map(|folder| folder.to_string());
        let lines = folders.chain([self.get("ledger").to_string()]);
        Vec::from_iter(lines).join("\n")
    }
}

impl Family {
    fn get(&self, path: &str) -> Value {
        self.pc.ask_node(&format!("/api/v1/{path}"))
    }

    /// The folders in place, as Kinfolio lists them.
    fn listed(&self) -> Vec<Value> {
        self.get("in-place")["folders"].as_array().unwrap().clone()
    }

    fn switch_on(&mut self) {
        if self.node.is_none() {
            self.node = Some(self.pc.serve());
        }
    }

    /// A name that nothing has had yet.
    fn name(&mut self, what: &str) -> String {
        self.named += 1;
        format!("{what} {}", self.named)
    }

    fn root_of(&self, disk: Option<usize>) -> PathBuf {
        match disk {
            Some(disk) => self.disks[disk].drive.root(),
            None => self.pc.folder("home"),
        }
    }

    /// Where a folder is now. That may be in the drawer.
    fn path_of(&self, folder: &Folder) -> PathBuf {
        self.root_of(folder.disk).join(&folder.path)
    }

    fn is_connected(&self, folder: &Folder) -> bool {
        folder
            .disk
            .is_none_or(|disk| self.disks[disk].drive.is_plugged())
    }

    /// The place in the list of one followed folder that is connected.
    fn some_folder(&self, prng: &mut Prng) -> Option<usize> {
        let is_usable =
            |at: &usize| self.folders[*at].is_followed && self.is_connected(&self.folders[*at]);
        one_of(prng, (0..self.folders.len()).filter(is_usable))
    }

    /// Whether a restore would bring back all that the library has.
    fn is_backed_up(&self) -> bool {
        self.node.is_some()
            && self.backup.is_plugged()
            && crate::safety::is_backed_up(&self.get("ledger"))
    }

    /// Both PCs are off meanwhile, because a story would need long for that many rounds.
    fn let_months_pass(&mut self) -> String {
        let was_on = self.node.take().map(house::switch_off).is_some();
        let laptop = self.laptop.take().map(|(node, laptop)| {
            house::switch_off(node);
            laptop
        });
        house::advance(days(50));
        for disk in &mut self.disks {
            disk.days_away += 50;
        }
        self.laptop = laptop.map(|laptop| (laptop.serve(), laptop));
        if was_on {
            self.switch_on();
        }
        "50 days pass".to_owned()
    }
}

/// Gives the PCs the time to notice what has changed.
fn wait() {
    house::advance(seconds(60));
}

pub fn one_of<T>(prng: &mut Prng, all: impl IntoIterator<Item = T>) -> Option<T> {
    let mut all = Vec::from_iter(all);
    let at = prng.below(all.len().max(1) as u64);
    (!all.is_empty()).then(|| all.swap_remove(usize::try_from(at).unwrap()))
}

/// The ids of the files below a folder, by their paths.
fn files_in(folder: &Path) -> BTreeMap<PathBuf, String> {
    let entries = walkdir::WalkDir::new(folder).into_iter().flatten();
    let files = entries.filter(|entry| entry.file_type().is_file());
    let with_id = |entry: walkdir::DirEntry| {
        let id = sha256(&fs::read(entry.path()).unwrap());
        (entry.into_path(), id)
    };
    files.map(with_id).collect()
}
