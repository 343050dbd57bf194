//! The rescue script, which gets the originals out of a backup without Kinfolio: that of each release, and new ones.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::library::{Household, Ran, flip, ran, ran_with_input};
use harness::pictures::{heic, put, sidecar, small, with_raw_and_video};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::release::{Release, for_each_release};

for_each_release!(
    a_released_backup_gives_all_originals,
    a_released_backup_of_camera_photos_gives_all_originals
);

/// A little more than two chunks of an encrypted file.
const VIDEO_BYTES: usize = (2 << 20) + 1000;

/// The script, with the system's Python, which has the packages of `scripts/install`.
fn script(backup: &Path, output: &Path) -> Command {
    let mut python = Command::new("/usr/bin/python3");
    python.arg(project("scripts/rescue-originals.py"));
    python.arg(backup).arg(output);
    python
}

fn rescue(backup: &Path, output: &Path, key: &Path) -> Ran {
    ran(script(backup, output).arg("--key").arg(key))
}

fn sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

/// The name that the script must give to the file with this hash that was imported as `name`.
fn rescued_name(id: &str, name: &str) -> String {
    format!("{id}.{}", name.rsplit('.').next().unwrap().to_lowercase())
}

/// The names of the files in `output`, each of which must have the hash in its name.
fn rescued(output: &Path) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for entry in fs::read_dir(output).unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        if name != "damaged" {
            assert_eq!(sha256(&fs::read(entry.path()).unwrap()), name[..64]);
            names.insert(name);
        }
    }
    names
}

/// All files below `folder`, the largest first.
fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        if entry.path().is_dir() {
            found.extend(files(&entry.path()));
        } else {
            found.push(entry.path());
        }
    }
    found.sort_by_key(|path| (u64::MAX - path.metadata().unwrap().len(), path.clone()));
    found
}

/// Rescues the backup in the folder of a release, and compares the result with that folder's records.
fn check_release(folder: &Path) {
    let json = |name| serde_json::from_slice::<Value>(&fs::read(folder.join(name)).unwrap());
    let dir = tempfile::tempdir().unwrap();
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(folder.join("library.tar.gz"));
    ran(tar.arg("-C").arg(dir.path()).arg("bucket")).succeeded();

    let backup = dir.path().join("bucket");
    let output = dir.path().join("rescued");
    let done = rescue(&backup, &output, &folder.join("recovery.key")).succeeded();
    assert_eq!(done.stderr, "");

    let records = json("records.json").unwrap();
    let records = records.as_object().unwrap();
    let mut expected: BTreeSet<_> = records
        .iter()
        .map(|(id, record)| rescued_name(id, record["name"].as_str().unwrap()))
        .collect();
    // The records may leave out a hidden photo.
    if folder.join("access.json").exists()
        && let Some(id) = json("access.json").unwrap()["hidden_photo"].as_str()
    {
        expected.insert(rescued_name(id, "hidden.jpg"));
    }
    // They may also leave out an earlier version, which the backup has unless it was overwritten first.
    let rescued = rescued(&output);
    for record in records.values() {
        let name = record["name"].as_str().unwrap();
        let versions = record["versions"].as_array().into_iter().flatten();
        let names = versions.map(|id| rescued_name(id.as_str().unwrap(), name));
        expected.extend(names.filter(|name| rescued.contains(name)));
    }
    assert_eq!(rescued, expected);
}

fn a_released_backup_gives_all_originals(release: &Release) {
    check_release(&release.file(""));
}

fn a_released_backup_of_camera_photos_gives_all_originals(release: &Release) {
    let folder = project("../shared/released").join(release.file("").file_name().unwrap());
    if !folder.exists() {
        return harness::skip::because(&format!("{} is missing", folder.display()));
    }
    check_release(&folder);
}

/// A new backup of a household that is gone.
struct Backup {
    home: Household,
    folder: PathBuf,
    first_key: PathBuf,
    key: PathBuf,
    /// The rescued names of the files that were stored before the key was replaced, and of all.
    early: BTreeSet<String>,
    all: BTreeSet<String>,
    /// The rescued name of the largest file.
    video: String,
}

impl Backup {
    /// It has a hidden photo, one in the trash, one that was purged, and one that was purged and added again.
    fn new(encrypted: &str) -> Self {
        let home = Household::found();
        let node = home.serve();
        let folder = home.folder("backup");
        fs::create_dir(&folder).unwrap();
        let address = folder.to_str().unwrap();
        home.json([
            "household",
            "--bucket",
            address,
            "--encrypt-bucket",
            encrypted,
        ]);
        let import = |name: &str, bytes: &[u8]| {
            let file = home.folder("imported").join(name);
            put(&file, bytes);
            home.json(["import".as_ref(), file.as_os_str()]);
            house::settle();
            rescued_name(&sha256(bytes), name)
        };
        let edit = |bytes: &[u8], flag| home.json(["edit", &sha256(bytes), flag, "on"]);

        let mut prng = Prng::new(1);
        let [hidden, trashed, purged, again] = [(); 4].map(|()| small(&mut prng));
        let mut early = BTreeSet::from([
            import("hidden.png", &hidden),
            import("trashed.png", &trashed),
            import("note.txt", b"Summer 1998\n"),
        ]);
        edit(&hidden, "--hide");
        edit(&trashed, "--trash");
        for (name, photo) in [("purged.png", &purged), ("again.png", &again)] {
            import(name, photo);
            edit(photo, "--trash");
            home.run(["purge", &sha256(photo), "--yes"]).succeeded();
            house::settle();
        }
        early.insert(import("again.png", &again));

        let first_key = home.folder("the first key");
        fs::rename(home.recovery_key(), &first_key).unwrap();
        home.json(["recovery-key", "--replace", "--yes"]);
        house::settle();
        let [_, (_, raw), (_, mut video)] = with_raw_and_video(&mut prng, 1);
        video.resize_with(VIDEO_BYTES, || prng.below(256).to_le_bytes()[0]);
        let video = import("video.mp4", &video);
        let mut all = early.clone();
        all.extend([video.clone(), import("raw.dng", &raw)]);

        let key = home.recovery_key();
        house::switch_off(node);
        Self {
            home,
            folder,
            first_key,
            key,
            early,
            all,
            video,
        }
    }

    fn output(&self) -> PathBuf {
        self.home.folder("rescued")
    }

    fn rescue(&self, key: &Path) -> Ran {
        rescue(&self.folder, &self.output(), key)
    }

    /// Flips a bit of the video, and checks that it costs only that file.
    fn check_damage(&self) {
        let stored = &files(&self.folder)[0];
        flip(stored);
        fs::remove_dir_all(self.output()).unwrap();
        let done = self.rescue(&self.key).exited(3);

        let left = files(&self.output().join("damaged"));
        assert_eq!(left.len(), 1);
        assert_eq!(fs::read(&left[0]).unwrap().len(), VIDEO_BYTES);
        let stored = stored.display();
        let left = left[0].display();
        assert_eq!(
            done.stderr,
            format!("{stored} is damaged. What is left of it is in {left}.\n")
        );
        let mut others = self.all.clone();
        others.remove(&self.video);
        assert_eq!(rescued(&self.output()), others);
    }
}

#[test]
fn a_plain_backup_needs_no_key_and_no_ledger_and_a_damaged_file_costs_only_itself() {
    let backup = Backup::new("no");
    let originals = files(&backup.folder.join("originals"));
    let has_generation = |path: &&PathBuf| path.file_name().unwrap().len() > 64;
    assert_eq!(originals.iter().filter(has_generation).count(), 1);
    fs::remove_dir_all(backup.folder.join("ledger")).unwrap();

    let output = backup.output();
    let done = ran(&mut script(&backup.folder, &output)).succeeded();
    let summary = format!(
        "Verified originals in {}: 6, including hidden ones and those in the trash.\n",
        output.display()
    );
    assert_eq!((done.stdout, done.stderr), (summary, String::new()));
    assert_eq!(rescued(&output), backup.all);
    backup.check_damage();
}

#[test]
fn an_encrypted_backup_gives_all_originals_and_a_damaged_file_costs_only_itself() {
    let backup = Backup::new("yes");
    fs::remove_file(backup.folder.join("encrypted")).unwrap();
    assert_eq!(backup.rescue(&backup.key).succeeded().stderr, "");
    assert_eq!(rescued(&backup.output()), backup.all);
    backup.check_damage();

    let stored = &files(&backup.folder)[0];
    kinfolio_common::files::remove_file(stored).unwrap();
    fs::write(stored, "").unwrap();
    assert_eq!(
        backup.rescue(&backup.key).exited(3).stderr,
        format!(
            "{} is damaged at its start, so it cannot be decrypted.\n",
            stored.display()
        )
    );
}

#[test]
fn a_wrong_or_replaced_key_gets_one_sentence_and_the_right_one_works_as_printed_or_saved() {
    let backup = Backup::new("yes");
    let output = backup.output();
    let file = backup.home.folder("typed");
    let key = fs::read_to_string(&backup.key).unwrap();

    assert_eq!(
        backup
            .rescue(&Household::found().recovery_key())
            .exited(1)
            .stderr,
        "This recovery key does not open this backup: use the newest key of the household that made it.\n"
    );
    let other = if &key[30..31] == "q" { "p" } else { "q" };
    for mistyped in [&[&key[..30], other, &key[31..]].concat(), &key[..72], ""] {
        fs::write(&file, mistyped).unwrap();
        assert_eq!(
            backup.rescue(&file).exited(1).stderr,
            "This is no recovery key, or it has a typing mistake: compare it with the printed one.\n"
        );
    }
    assert_eq!(
        ran(&mut script(&backup.folder, &output)).exited(1).stderr,
        "This backup is encrypted: type its recovery key, or name a file that has it with --key.\n"
    );
    assert!(!output.exists());

    assert_eq!(
        backup.rescue(&backup.first_key).exited(3).stderr,
        "This recovery key was replaced: what was stored after that needs the new one.\n"
    );
    assert_eq!(rescued(&output), backup.early);

    let printed = key
        .to_uppercase()
        .as_bytes()
        .chunks(8)
        .collect::<Vec<_>>()
        .join(&b' ');
    ran_with_input(&mut script(&backup.folder, &output), &printed).succeeded();
    assert_eq!(rescued(&output), backup.all);

    let saved_on_windows = format!("\u{feff}{}\r\n{}", &key[..40], &key[40..]);
    let utf16: Vec<_> = saved_on_windows
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    fs::write(&file, utf16).unwrap();
    assert_eq!(backup.rescue(&file).succeeded().stderr, "");
}

/// Puts a file into a plain backup as the format prescribes, and returns the name that the script must give it.
fn store(backup: &Path, name: &str, bytes: &[u8]) -> String {
    let id = sha256(bytes);
    let path = format!("originals/{}/{}/{id}", &id[..2], &id[2..4]);
    put(&backup.join(path), bytes);
    rescued_name(&id, name)
}

#[test]
fn nothing_is_overwritten_or_written_into_the_backup() {
    let dir = tempfile::tempdir().unwrap();
    let [backup, output, link] = ["backup", "rescued", "link"].map(|name| dir.path().join(name));
    let [edited, other] = ["one", "two"].map(|text| store(&backup, "txt", text.as_bytes()));
    std::os::unix::fs::symlink(backup.join("originals"), &link).unwrap();
    let before = files(&backup);

    for inside in [backup.clone(), backup.join("new/folder"), link] {
        assert_eq!(
            ran(&mut script(&backup, &inside)).exited(1).stderr,
            "The folder for the originals is inside the backup: choose one elsewhere.\n"
        );
    }
    let said = ran(&mut script(&output, &backup)).exited(1).stderr;
    assert!(said.starts_with("No originals were found in "), "{said}");

    let edited = output.join(edited);
    put(&edited, b"ONE");
    let said = ran(&mut script(&backup, &output)).exited(3).stderr;
    let expected = format!(
        " is left out, because another file is at {}.\n",
        edited.display()
    );
    assert!(
        said.ends_with(&expected) && said.lines().count() == 1,
        "{said}"
    );
    assert_eq!(fs::read(edited).unwrap(), b"ONE");
    assert_eq!(fs::read(output.join(other)).unwrap(), b"two");
    assert_eq!(files(&backup), before);
}

#[test]
fn the_ending_follows_from_the_content() {
    let dir = tempfile::tempdir().unwrap();
    let [backup, output] = ["backup", "rescued"].map(|name| dir.path().join(name));
    let transport_stream = [&b"\0\0\0\0G"[..], &[0; 187]].concat().repeat(4);
    let samples: [(&str, &[u8]); 12] = [
        ("heic", &heic("missing", 1)),
        ("xmp", &sidecar("xmp:Rating", "5")),
        ("mts", &transport_stream),
        ("avif", b"\0\0\0\x18ftypmif1\0\0\0\0mif1avif"),
        ("cr3", b"\0\0\0\x18ftypcrx \0\0\0\x01crx isom"),
        ("mov", b"\0\0\0\x14ftypqt  \0\0\0\0qt  "),
        ("webp", b"RIFF\n\0\0\0WEBPVP8 "),
        ("cr2", b"II*\0\x10\0\0\0CR\x02\0"),
        // Only the first of these has the data of a sensor. The second is a scan.
        (
            "nef",
            b"MM\0*\0\0\0\x08\0\x01\x01\x06\0\x03\0\0\0\x01\x80\x23\0\0NIKON\0",
        ),
        (
            "tif",
            b"MM\0*\0\0\0\x08\0\x01\x01\x06\0\x03\0\0\0\x01\0\x02\0\0NIKON\0",
        ),
        ("txt", b"BMW, 1998, with a long caption\n"),
        ("bin", b"\x01\x02\x03"),
    ];
    let expected = samples.map(|(ending, bytes)| store(&backup, ending, bytes));
    ran(&mut script(&backup, &output)).succeeded();
    assert_eq!(rescued(&output), BTreeSet::from(expected));
}

#[test]
fn a_video_may_be_larger_than_the_memory() {
    const MEMORY_BYTES: usize = 64 << 20;
    let dir = tempfile::tempdir().unwrap();
    let [backup, output] = ["backup", "rescued"].map(|name| dir.path().join(name));
    let mut video = vec![0; MEMORY_BYTES + 1];
    video[..12].copy_from_slice(b"\0\0\0\x0cftypisom");
    let name = store(&backup, "mp4", &video);

    let script = script(&backup, &output);
    let mut limited = Command::new("prlimit");
    limited.arg(format!("--data={MEMORY_BYTES}"));
    ran(limited.arg(script.get_program()).args(script.get_args())).succeeded();
    assert!(fs::read(output.join(name)).unwrap() == video);
}

#[test]
fn the_text_in_each_backup_is_ascii_with_80_columns() {
    let path = project("src-tauri/crates/features/backup/src/rehearsal/README.txt");
    for line in fs::read_to_string(path).unwrap().lines() {
        assert!(line.is_ascii() && line.len() <= 80, "{line}");
    }
}
