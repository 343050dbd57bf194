//! The commands in README and `docs/` work as they are written, in the order of the pages: one household on two
//! machines tries them.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::symlink;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use harness::library::{eventually, kinfolio, ran, wait};
use harness::network::Switch;
use tempfile::TempDir;

use crate::rules::docs::pages;

/// The first page founds the household. Pages that are not named here follow.
const ORDER: [&str; 7] = [
    "reference/commands.md",
    "reference/api.md",
    "reference/files.md",
    "reference/organising.md",
    "reference/exports.md",
    "reference/backup.md",
    "reference/household.md",
];

/// The script, with the Python that has the packages of `scripts/install`.
const CHECK_LEDGER: &str = concat!(
    "/usr/bin/python3 ",
    env!("CARGO_MANIFEST_DIR"),
    "/../scripts/check-ledger.py"
);

/// A machine with a home folder of its own.
struct Machine {
    number: u8,
    home: TempDir,
    serving: Option<Child>,
}

impl Machine {
    fn new(number: u8) -> Self {
        let home = TempDir::new().unwrap();
        let program = kinfolio();
        fs::create_dir(home.path().join("bin")).unwrap();
        symlink(program.get_program(), home.path().join("bin/kinfolio")).unwrap();
        Self {
            number,
            home,
            serving: None,
        }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.home.path().join(name)
    }

    /// A shell in the home folder that runs `line`.
    fn shell(&self, switch: &Switch, line: &str) -> Command {
        let home = self.home.path().display();
        let line = format!(
            "cd {home}; export HOME=$PWD PATH=$PWD/bin:$PATH; unset XDG_DATA_HOME XDG_STATE_HOME; {line}"
        );
        switch.on(self.number, Command::new("bash").args(["-c", &line]))
    }

    /// Runs `line` to its end; it must succeed.
    fn run(&self, switch: &Switch, line: &str) -> String {
        let ran = ran(self.shell(switch, line).stdin(Stdio::null()));
        assert_eq!(ran.code, Some(0), "{line}\n{}\n{}", ran.stdout, ran.stderr);
        ran.stdout
    }

    /// Starts `kinfolio serve`, unless it runs.
    fn serve(&mut self, switch: &Switch) {
        if self.serving.is_some() {
            return;
        }
        let mut serve = self.shell(switch, "exec kinfolio serve");
        let mut serving = serve.stdout(Stdio::piped()).spawn().unwrap();
        let mut ready = String::new();
        let said = serving.stdout.take().unwrap();
        BufReader::new(said).read_line(&mut ready).unwrap();
        assert!(ready.starts_with("ready api=127.0.0.1:8787 "), "{ready}");
        self.serving = Some(serving);
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        if let Some(serving) = &mut self.serving {
            let id = serving.id().to_string();
            // It may have ended already.
            let _ = Command::new("kill").arg(id).status();
            wait(serving);
        }
    }
}

/// The lines of the shell examples, page by page.
fn lines() -> Vec<(String, String)> {
    let mut by_page = BTreeMap::new();
    for (path, text) in pages() {
        let page = path.display().to_string();
        let place = ORDER.iter().position(|name| path.ends_with(name));
        let shell = text.split("```sh\n").skip(1);
        let lines = shell.flat_map(|block| block.split("```").next().unwrap_or_default().lines());
        let lines: Vec<_> = lines.map(|line| (page.clone(), line.to_owned())).collect();
        by_page.insert((place.unwrap_or(ORDER.len()), page), lines);
    }
    by_page.into_values().flatten().collect()
}

#[test]
fn system_every_command_in_the_docs_works() {
    let Some(switch) = Switch::with(2) else {
        return;
    };
    let mut here = Machine::new(0);
    let mut there = Machine::new(1);
    for (seed, folder) in [(8, "Pictures"), (7, "Takeout"), (6, "Archive")] {
        here.run(
            &switch,
            &format!("kinfolio sample --count 12 --pixels 76800 --seed {seed} --to {folder}"),
        );
    }
    let [disk, cloud, usb] = ["backup", "cloud", "usb"].map(|name| here.path(name));
    for folder in [&disk, &cloud, &usb] {
        fs::create_dir(folder).unwrap();
    }
    let mut invitation = String::new();
    let mut ran = 0;
    for (page, line) in lines() {
        let place = format!("{page}: {line}");
        // Places of this test stand in for disks, clouds and ids.
        let line = line
            .replace("/media/backup", &disk.to_string_lossy())
            .replace("s3://photos/home", &format!("file://{}", cloud.display()))
            .replace("scripts/check-ledger.py", CHECK_LEDGER)
            .replace("/mnt/usb", &usb.to_string_lossy())
            .replace("/media/disk", &usb.to_string_lossy())
            .replace("near:37.0,25.4,20km", "has:gps")
            .replace("--placement", "--yes --placement")
            .replace("kinfolio1…", &invitation);
        let word = line.split_whitespace().nth(1).unwrap_or_default();
        match line.split_whitespace().next() {
            Some("kinfolio") => {}
            Some("make" | "DEMO=1") => {
                let target = line.split('#').next().unwrap();
                let known = format!("make --dry-run {}", target.replace("make", ""));
                let project = env!("CARGO_MANIFEST_DIR");
                here.run(&switch, &format!("cd {project}/..; {known}"));
                continue;
            }
            // The tests that it names run in `make test`.
            Some("cargo" | "cd") | None => continue,
            Some(other) => panic!("{place}: what is {other}?"),
        }
        // A folder cannot vote. `backup/voting.rs` runs this with a cloud.
        if line.contains("--bucket-voter") {
            continue;
        }
        ran += 1;
        match word {
            "serve" => {
                here.serve(&switch);
                if page.ends_with("reference/household.md") {
                    there.serve(&switch);
                }
            }
            "invite" => invitation = here.run(&switch, &line).trim().to_owned(),
            "join" => drop(there.run(&switch, &line)),
            "password" => drop(here.run(&switch, &format!("echo four words are enough | {line}"))),
            "restore" => {
                let key = here.run(&switch, "kinfolio recovery-key");
                let other = Machine::new(1);
                fs::write(other.path("key.txt"), key).unwrap();
                other.run(&switch, &line);
            }
            // A library that is in use does not move.
            "move" => {
                let other = Machine::new(1);
                other.run(&switch, "kinfolio init --name Other");
                other.run(&switch, &line);
            }
            "purge" => {
                let ids = here.run(
                    &switch,
                    "kinfolio search tag:holiday | grep -o '^[0-9a-f]\\{64\\}'",
                );
                here.run(&switch, "kinfolio edit tag:holiday --trash on --yes");
                here.run(&switch, &format!("{line} --yes"));
                // The next page imports these files again, which is refused while their originals are being deleted.
                eventually("the purged originals are deleted", || {
                    let files = here.run(&switch, "find .local/share/kinfolio/blobs -type f");
                    ids.lines().all(|id| !files.contains(id)).then_some(())
                });
            }
            _ => {
                let id = here.run(
                    &switch,
                    "kinfolio search '' --json | grep -o '\"id\": *\"[0-9a-f]*' | head -1",
                );
                let id = id.rsplit('"').next().unwrap_or_default().trim();
                drop(here.run(&switch, &line.replace(" ID ", &format!(" {id} "))));
            }
        }
        if line.contains("--bucket ") {
            eventually("everything is in the backup", || {
                let status = here.run(&switch, "kinfolio status");
                let done = status.contains(" 0 waiting") && status.contains("ledger up to date");
                done.then_some(())
            });
        }
    }
    assert!(ran >= 25, "{ran} commands");
}
