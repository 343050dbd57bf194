//! Kinfolio knows a family's folders and disks, wherever they go.

mod answers;
mod backup_disk;
mod disks;
mod kinds;
mod moving;
mod new_pc;
mod placeholders;
mod second_copies;
mod starting_over;
mod strangers;
mod system;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use harness::drives::Drive;
use harness::house::{self, seconds};
use harness::library::{Household, Node, Ran, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// The photos that a family starts with: half of them in `Italy`, and half in `Spain`.
const PHOTOS: u64 = 12;

/// One PC whose photos are left in a followed folder, and are in a backup on the disk `E`.
struct Family {
    /// `None` while the PC is off. It is dropped before the folders that it uses.
    node: Option<Node>,
    backup: Drive,
    /// It is `F` if the photos are on it.
    disk: Drive,
    pc: Household,
    /// Where the photos were imported.
    folder: PathBuf,
}

fn picture(number: u64) -> Vec<u8> {
    small(&mut Prng::new(number))
}

fn id_of(number: u64) -> String {
    hex::encode(Sha256::digest(picture(number)))
}

/// The path of one of the first photos in their folder.
fn path_of(number: u64) -> String {
    let country = if number < PHOTOS / 2 {
        "Italy"
    } else {
        "Spain"
    };
    format!("{country}/{number}.png")
}

fn fill(folder: &Path) {
    for number in 0..PHOTOS {
        put(&folder.join(path_of(number)), &picture(number));
    }
}

/// Renames a file or folder, and makes the folders above its new path.
fn move_to(from: &Path, to: &Path) {
    fs::create_dir_all(to.parent().unwrap()).unwrap();
    fs::rename(from, to).unwrap();
}

/// Gives the PCs the time to notice what has changed.
fn wait() {
    house::advance(seconds(60));
}

impl Family {
    /// The photos are in `Pictures` in the home folder.
    fn at_home() -> Self {
        Self::new(Drive::blank(), |pc, _| pc.folder("home/Pictures"))
    }

    /// The photos are in `Photos` on the disk `F`.
    fn with_photo_disk() -> Self {
        Self::on_disk(Drive::blank())
    }

    fn on_disk(disk: Drive) -> Self {
        Self::new(disk, |pc, disk| disk.plug(pc, 'F').join("Photos"))
    }

    fn new(mut disk: Drive, place: impl FnOnce(&Household, &mut Drive) -> PathBuf) -> Self {
        let pc = Household::found().with_drives();
        let folder = place(&pc, &mut disk);
        fill(&folder);
        let mut backup = Drive::blank();
        let backup_folder = backup.plug(&pc, 'E').join("Kinfolio Backup");
        fs::create_dir(&backup_folder).unwrap();
        let node = Some(pc.serve());
        ran(pc
            .command(["household", "--encrypt-bucket", "no", "--bucket"])
            .arg(backup_folder))
        .succeeded();
        ran(pc
            .command(["import", "--in-place", "--follow"])
            .arg(&folder))
        .succeeded();
        wait();
        let family = Self {
            node,
            backup,
            disk,
            pc,
            folder,
        };
        family.is_calm(PHOTOS);
        family
    }

    fn node(&self) -> &Node {
        self.node.as_ref().expect("the PC is on")
    }

    fn switch_off(&mut self) {
        house::switch_off(self.node.take().expect("the PC is on"));
    }

    fn switch_on(&mut self) {
        self.node = Some(self.pc.serve());
        wait();
    }

    fn get(&self, path: &str) -> Value {
        self.pc.ask_node(&format!("/api/v1/{path}"))
    }

    /// The folders in place.
    fn folders(&self) -> Vec<Value> {
        self.get("in-place")["folders"].as_array().unwrap().clone()
    }

    /// The state of each folder in place, with its question, by its path.
    fn states(&self) -> BTreeMap<PathBuf, String> {
        let state = |folder: Value| {
            let parts = [&folder["state"], &folder["question"]].map(Value::as_str);
            let state = Vec::from_iter(parts.into_iter().flatten()).join(": ");
            (folder["path"].as_str().unwrap().into(), state)
        };
        self.folders().into_iter().map(state).collect()
    }

    /// The page *Folders* below a folder, with the number of photos in each.
    fn listed_below(&self, folder: &str) -> Value {
        let all = self.get(&format!("folders?path={folder}"));
        let counted = |one: &Value| {
            (
                one["path"].as_str().unwrap().to_owned(),
                one["count"].clone(),
            )
        };
        all["folders"]
            .as_array()
            .unwrap()
            .iter()
            .map(counted)
            .collect()
    }

    /// Runs `kinfolio in-place` with an answer about the folder with this name.
    fn answer(&self, answer: &str, folder: &str, path: Option<&Path>) -> Ran {
        ran(self.pc.command(["in-place", answer, folder]).args(path))
    }

    /// The number of originals that the library has copies of.
    fn copies(&self) -> usize {
        let entries = walkdir::WalkDir::new(self.pc.root().join("blobs"))
            .into_iter()
            .flatten();
        entries
            .filter(|entry| entry.file_name().len() == 64)
            .count()
    }

    /// Whether the status says that nothing needs attention.
    fn is_green(&self) -> bool {
        let status = self.get("ledger");
        let counts = [
            "folder_questions",
            "folders_with_trouble",
            "files_to_get_back",
            "deleted_files",
        ];
        counts.iter().all(|name| status[name] == 0)
            && status["safety"]["lost"] == 0
            && status["safety"]["one_copy"] == status["in_place_backed_up"]
            && status["overdue"] == json!([])
    }

    /// Asserts that the status is green, and that all photos are in the folders and in the backup, and not copied.
    #[track_caller]
    fn is_calm(&self, photos: u64) {
        let status = self.get("ledger");
        assert!(self.is_green(), "{:?}\n{status:#}", self.states());
        assert_eq!(
            status["in_place_backed_up"],
            photos,
            "{:?}\n{status:#}",
            self.states()
        );
        assert_eq!(self.copies(), 0);
    }

    /// Asserts that there is one question, and that nothing was copied or offered for the trash.
    #[track_caller]
    fn only_asks(&self, question: &str) -> Value {
        let status = self.get("ledger");
        assert_eq!(status["folder_questions"], 1, "{:?}", self.states());
        assert_eq!(
            (&status["deleted_files"], &status["safety"]["lost"]),
            (&json!(0), &json!(0))
        );
        assert_eq!(self.copies(), 0);
        let folder = self.folders().remove(0);
        assert_eq!(folder["question"], question, "{folder:#}");
        folder
    }

    /// Asserts that the first photos open, and are read from their files.
    #[track_caller]
    fn photos_open_in_place(&self) {
        for number in 0..PHOTOS {
            let original = self
                .node()
                .client()
                .get(&format!("/api/v1/photos/{}/original", id_of(number)));
            assert_eq!(original.is(200).body, picture(number));
        }
        assert_eq!(self.copies(), 0);
    }

    /// Puts a new photo into a folder. Returns whether it is added.
    fn adds_new_photos_in(&self, folder: &Path, number: u64) -> bool {
        put(&folder.join(format!("New/{number}.png")), &picture(number));
        wait();
        self.knows(number)
    }

    fn knows(&self, number: u64) -> bool {
        let record = self
            .node()
            .client()
            .get(&format!("/api/v1/photos/{}", id_of(number)));
        record.status == 200
    }
}
