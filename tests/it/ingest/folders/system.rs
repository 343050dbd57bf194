//! Real mounts, and a program that does not follow Windows' rules.

use std::process::{Child, Command};

use harness::disk::Disk;
use harness::library::eventually;

use super::*;

/// The program as Linux has it, which takes the disks from the table of mounts.
fn on_linux(pc: &Household, args: &[&str], last: &Path) -> Ran {
    let mut command = pc.command(args);
    ran(command.env_remove("KINFOLIO_WINDOWS_RULES").arg(last))
}

fn the_folder(pc: &Household) -> Value {
    let listed = on_linux(pc, &["in-place"], "--json".as_ref());
    listed.succeeded().json()["folders"][0].clone()
}

#[test]
fn a_mounted_disk_is_known_by_its_own_id() {
    let pc = Household::found().with_drives();
    let disks = ["photos", "stick"].map(|name| Disk::mount(&pc.folder(name), "8m"));
    let [Some(photos), Some(stick)] = &disks else {
        return;
    };
    let [first, second] = ["usb0", "usb1"].map(|name| pc.drives().join(name));
    fill(&photos.at().join("Photos"));
    let plugged = Disk::plug(photos.at(), &first);
    on_linux(&pc, &["import", "--in-place"], &first.join("Photos")).succeeded();
    assert!(the_folder(&pc)["disk"].is_string());

    drop(plugged);
    put(&stick.at().join("Photos/other.png"), &picture(100));
    let _stick = Disk::plug(stick.at(), &first);
    assert_eq!(the_folder(&pc)["state"], "away");

    let _plugged = Disk::plug(photos.at(), &second);
    let found = the_folder(&pc);
    assert_eq!(
        (&found["state"], &found["path"]),
        (&json!("here"), &json!(second.join("Photos")))
    );
    on_linux(&pc, &["export", "--to"], &pc.folder("out")).succeeded();
}

#[test]
fn a_folder_is_not_written_to_a_disk_without_the_room() {
    let pc = Household::found().with_drives();
    let Some(small_disk) = Disk::mount(&pc.folder("small"), "8m") else {
        return;
    };
    harness::disk::fill(&small_disk.at().join("other files"), 4096);
    let folder = pc.folder("home/Pictures");
    fill(&folder);
    ran(pc.command(["import"]).arg(&folder)).succeeded();
    ran(pc.command(["import", "--in-place"]).arg(&folder)).succeeded();
    fs::remove_dir_all(folder).unwrap();
    let _node = pc.serve();
    let refused = eventually("the PC asks", || {
        let is_asked = !pc.json(["in-place"])["folders"][0]["question"].is_null();
        is_asked.then(|| {
            ran(pc
                .command(["in-place", "get-back", "Pictures"])
                .arg(small_disk.at()))
        })
    });
    assert!(refused.exited(1).stderr.contains("free"));
    assert!(!small_disk.at().join("Pictures").exists());
}

/// More than a command reads of its library.
const LARGE_BYTES: usize = 40 << 20;

/// Runs the program as Linux has it, and returns how many bytes it has read from any file.
fn bytes_read_by(command: &Command) -> usize {
    let mut shell = Command::new("sh");
    shell.args(["-c", r#""$0" "$@" >&2; cat /proc/$$/io"#]);
    shell.arg(command.get_program()).args(command.get_args());
    shell.envs(
        command
            .get_envs()
            .filter_map(|(name, value)| Some((name, value?))),
    );
    let counts = ran(shell.env_remove("KINFOLIO_WINDOWS_RULES"))
        .succeeded()
        .stdout;
    counts.split_whitespace().nth(1).unwrap().parse().unwrap()
}

#[test]
fn importing_a_folder_again_reads_only_what_has_changed() {
    for options in [&["import"][..], &["import", "--in-place"]] {
        let pc = Household::found();
        let folder = pc.folder("home/Pictures");
        fill(&folder);
        let import = |more: &[&str]| {
            let receipt = on_linux(&pc, &[options, more, &["--json"]].concat(), &folder);
            let receipt = receipt.succeeded().json();
            ["added", "duplicate", "trashed", "mended"].map(|name| receipt[name].as_u64().unwrap())
        };
        assert_eq!(import(&[]), [PHOTOS, 0, 0, 0]);

        let large = folder.join("Italy/notes.bin");
        put(&large, &vec![7; LARGE_BYTES]);
        assert!(bytes_read_by(pc.command(options).arg(&folder)) > LARGE_BYTES);
        assert!(bytes_read_by(pc.command(options).arg(&folder)) < LARGE_BYTES);
        fs::remove_file(large).unwrap();
        put(&folder.join("Spain/new.png"), &picture(100));
        assert_eq!(import(&[]), [1, PHOTOS, 0, 0]);

        // All that an import does for a duplicate still happens.
        pc.json(["edit", &id_of(0), "--trash", "on"]);
        assert_eq!(import(&["--album", "All"]), [0, PHOTOS + 1, 1, 0]);
        assert_eq!(pc.json(["search", "album:All"])["total"], PHOTOS);
        pc.json(["purge", &id_of(0), "--yes", "--last-copy", &id_of(0)]);
        let is_copied = pc.blob(&id_of(1)).exists();
        if is_copied {
            harness::library::flip(&pc.blob(&id_of(1)));
        }
        assert_eq!(import(&[]), [1, PHOTOS, 0, u64::from(is_copied)]);
        assert_eq!(import(&[]), [0, PHOTOS + 1, 0, 0]);
    }
}

/// A share whose server can stop answering.
struct Share {
    server: Child,
    at: PathBuf,
}

impl Share {
    fn mount(content: &Path, at: &Path) -> Option<Self> {
        fs::create_dir(at).unwrap();
        // Without the caches, each request reaches the server.
        let options = "attr_timeout=0,entry_timeout=0,direct_io";
        let mut bindfs = Command::new("bindfs");
        let Ok(server) = bindfs
            .args(["-f", "-o", options])
            .args([content, at])
            .spawn()
        else {
            return harness::skip::none("bindfs is missing");
        };
        let mut share = Self {
            server,
            at: at.to_owned(),
        };
        eventually("the share is mounted", || {
            match share.server.try_wait().unwrap() {
                Some(_) => Some(harness::skip::none("bindfs fails here")),
                None => fs::read_dir(at).ok()?.next().map(|_| Some(())),
            }
        })?;
        Some(share)
    }

    fn signal(&self, name: &str) {
        ran(Command::new("kill").args([name, &self.server.id().to_string()])).succeeded();
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        let _ = self.server.kill();
        let _ = self.server.wait();
        let _ = Command::new("umount").arg("-l").arg(&self.at).status();
    }
}

#[test]
fn a_share_that_hangs_is_away_and_the_app_keeps_answering() {
    let pc = Household::found().with_drives();
    fill(&pc.folder("server/Photos"));
    let Some(share) = Share::mount(&pc.folder("server"), &pc.drives().join("nas")) else {
        return;
    };
    let node = pc.serve();
    let own = pc.folder("home/Pictures");
    put(&own.join("first.png"), &picture(100));
    for folder in [&share.at.join("Photos"), &own] {
        ran(pc.command(["import", "--in-place", "--follow"]).arg(folder)).succeeded();
    }
    let state_becomes = |state: &str| {
        eventually("the share has its state", || {
            let listed = pc.ask_node("/api/v1/in-place");
            let mut folders = listed["folders"].as_array()?.iter();
            folders
                .any(|one| one["name"] == "Photos" && one["state"] == state)
                .then_some(())
        });
    };
    let original = format!("/api/v1/photos/{}/original", id_of(0));

    share.signal("-STOP");
    let refused = node.client().get(&original);
    assert_eq!(
        refused.status,
        503,
        "{}",
        String::from_utf8_lossy(&refused.body)
    );
    state_becomes("away");
    put(&own.join("second.png"), &picture(101));
    pc.finds("", PHOTOS + 2);
    let status = pc.json(["status"]);
    assert_eq!(
        (&status["deleted_files"], &status["folder_questions"]),
        (&json!(0), &json!(0))
    );

    share.signal("-CONT");
    state_becomes("here");
    assert_eq!(node.client().get(&original).is(200).body, picture(0));

    // The app ends although threads of it wait for the share.
    share.signal("-STOP");
    state_becomes("away");
    node.signal("TERM");
    eventually("the app ends", || node.is_exiting().then_some(()));
    // If the server was stopped in the middle of a request, Linux keeps that thread until the answer comes.
    share.signal("-CONT");
    assert!(node.terminate().success());
}
