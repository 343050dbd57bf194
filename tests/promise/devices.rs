//! What happens to devices and to the backup.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::library::ran;
use serde_json::{Value, json};

use crate::photos::refused;
use crate::promises::Photo;
use crate::step::{Kind, PlannedStep, choose};
use crate::world::{Device, World, is_good, stored, text, until};

/// Most devices at a time.
pub const DEVICES_MAX: usize = 3;

impl World {
    /// Does what a step says; says what that was. Nothing where it cannot be done now, or where no
    /// product could keep its promises afterwards.
    pub fn perform(&mut self, step: &PlannedStep) -> Option<String> {
        if step.kind.needs_system() && harness::house::is_story() {
            return None;
        }
        if self.devices.iter().all(|one| one.on.is_none()) {
            return self.switch_on(step);
        }
        match step.kind {
            Kind::Drop => self.place(step, true),
            Kind::Keep => self.place(step, false),
            Kind::Backup => self.use_backup(step),
            Kind::Unplug => self.unplug(),
            Kind::Plug => self.plug(),
            Kind::Off | Kind::Kill => self.switch_off(step),
            Kind::On => self.switch_on(step),
            Kind::Restart => self.restart(step),
            Kind::Swap => self.swap(),
            Kind::Firewall => self.firewall(),
            Kind::Damage => self.damage(step),
            Kind::Copy => self.copy(step),
            Kind::PutBack => self.put_back(step),
            Kind::SecondDisk => self.second_disk(step),
            Kind::NewAddress => self.new_address(step),
            Kind::Recover => self.recover(step),
            Kind::SparePc => self.try_on_spare_pc(step),
            Kind::Image => self.set_back(step, true),
            Kind::SystemBackup => self.set_back(step, false),
            Kind::BadFile => self.spoil_file(step),
            Kind::Mishap(mishap) => self.mishap(step, mishap, false),
            Kind::AfterRestore(mishap) => self.mishap(step, mishap, true),
            Kind::Join | Kind::Observe => {
                let joined = self.devices.len() < DEVICES_MAX
                    && self.join(if step.kind == Kind::Observe {
                        &["--observer"]
                    } else {
                        &[]
                    });
                joined.then(|| format!("{} joins", self.devices.last().expect("it").name))
            }
            Kind::Remove => self.remove(step),
            Kind::NewKey => self.replace_key(step),
            Kind::Turns => self.take_turns(step),
            Kind::Gone => self.lose_one(step, false),
            Kind::Late => self.lose_one(step, true),
            Kind::Burn => self.burn(),
            Kind::Settle => {
                self.settle();
                Some("all devices are on and agree".to_owned())
            }
            _ => self.with_photos(step),
        }
    }

    /// Changes what the household agrees upon, by a device that is on.
    fn agree(&mut self, at: usize, path: &str, change: &Value) -> Result<String, String> {
        let device = &mut self.devices[at];
        let answer = device.ask("PATCH", path, change);
        if answer.status != 200 {
            return Err(refused(&answer));
        }
        let state = text(&answer.json()["state"]);
        device.owes |= state == "pending";
        Ok(state)
    }

    fn place(&mut self, step: &PlannedStep, drops: bool) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        let others = self.devices.iter().filter(|one| one.drops != drops);
        let number = choose(step.roll, others.map(|one| one.number))?;
        let whose = self.at(number);
        let placement = if drops { "on-demand" } else { "all" };
        let path = format!("/api/v1/devices/{}", self.devices[whose].id);
        // One that is to keep all again may still be at deleting some.
        self.devices[whose].drops = true;
        let done = self.agree(at, &path, &json!({ "placement": placement }));
        let by = &self.devices[at].name;
        let name = &self.devices[whose].name;
        Some(format!(
            "{by} sets the originals that {name} keeps to {placement}: {done:?}"
        ))
    }

    pub fn use_backup(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        if self.backup.used || !self.backup.plugged {
            return None;
        }
        let change = json!({ "bucket": self.backup_url(), "bucket_encrypted": false });
        let done = self.agree(at, "/api/v1/household", &change);
        self.backup.used = done.is_ok();
        Some(format!(
            "{} switches the backup on: {done:?}",
            self.devices[at].name
        ))
    }

    fn backup_url(&self) -> String {
        format!("file://{}", self.backup.mounted.display())
    }

    pub fn unplug(&mut self) -> Option<String> {
        let backup = &mut self.backup;
        if !backup.used || !backup.plugged {
            return None;
        }
        fs::rename(&backup.mounted, &backup.drawer).expect("a folder that can be renamed");
        fs::create_dir(&backup.mounted).expect("an empty folder");
        backup.plugged = false;
        Some("the backup's disk is unplugged, an empty folder stays".to_owned())
    }

    /// Whatever was written below the place where the disk is mounted is hidden from then on.
    pub fn plug(&mut self) -> Option<String> {
        let backup = &mut self.backup;
        if backup.plugged {
            return None;
        }
        let hidden = tempfile::tempdir_in(backup.dir.path())
            .expect("a folder")
            .keep();
        fs::rename(&backup.mounted, hidden).expect("a folder that can be renamed");
        fs::rename(&backup.drawer, &backup.mounted).expect("a folder that can be renamed");
        backup.plugged = true;
        Some("the backup's disk is plugged in again".to_owned())
    }

    /// The file of an original in the backup.
    pub fn in_backup(&self, photo: &Photo) -> Option<std::path::PathBuf> {
        let mut files = stored(self.backup.disk(), &photo.id).into_iter();
        files.find(|path| is_good(path, &photo.id))
    }

    fn switch_off(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        let device = &mut self.devices[at];
        let (node, _) = device.on.take()?;
        if step.kind == Kind::Kill {
            node.kill();
            return Some(format!("{} loses its power", device.name));
        }
        assert!(
            node.terminate().success(),
            "{} does not end well",
            device.name
        );
        Some(format!("{} is switched off", device.name))
    }

    fn switch_on(&mut self, step: &PlannedStep) -> Option<String> {
        let off = self.devices.iter().filter(|one| one.on.is_none());
        let number = choose(step.roll, off.map(|one| one.number))?;
        let at = self.at(number);
        self.devices[at].start();
        Some(format!("{} is switched on", self.devices[at].name))
    }

    fn firewall(&mut self) -> Option<String> {
        let device = self.devices.iter_mut().find(|one| one.number == 1)?;
        assert!(device.on.take()?.0.terminate().success());
        let node = device.home.serve_behind_firewall();
        let client = node.client().with_hidden();
        (device.on, device.read) = (Some((node, client)), None);
        Some(format!("{} starts again behind a firewall", device.name))
    }

    fn swap(&mut self) -> Option<String> {
        let on: Vec<_> = self.devices.iter().map(|one| one.on.is_some()).collect();
        if on.len() < 2 {
            return None;
        }
        // Where all are on, one stays.
        let all = on.iter().all(|on| *on);
        self.switch(|at| if all { at == 0 } else { !on[at] });
        let now = self.devices.iter().filter(|one| one.on.is_some());
        let now: Vec<_> = now.map(|one| one.name.as_str()).collect();
        Some(format!("only {} is on from now on", now.join(" and ")))
    }

    /// Switches these devices on, by their places in the list, and the others off.
    pub fn switch(&mut self, on: impl Fn(usize) -> bool) {
        for (at, device) in self.devices.iter_mut().enumerate() {
            match device.on.take() {
                Some(node) if on(at) => device.on = Some(node),
                Some((node, _)) => {
                    let ended = node.terminate();
                    assert!(ended.success(), "{} does not end well", device.name);
                }
                None if on(at) => device.start(),
                None => {}
            }
        }
    }

    fn copy(&mut self, step: &PlannedStep) -> Option<String> {
        let number = choose(step.roll, self.devices.iter().map(|one| one.number))?;
        let at = self.at(number);
        let device = &mut self.devices[at];
        let to = device.home.folder("copy");
        let _ = fs::remove_dir_all(&to);
        copy(device.home.root(), &to);
        device.copy = Some(to);
        let state = if device.on.is_some() { "on" } else { "off" };
        Some(format!(
            "the library of {}, which is {state}, is copied",
            device.name
        ))
    }

    fn put_back(&mut self, step: &PlannedStep) -> Option<String> {
        let copied = self.devices.iter().filter(|one| one.copy.is_some());
        let numbers = copied.map(|one| one.number);
        let number = choose(step.roll, numbers.filter(|&one| self.can_do_without(one)))?;
        // The only one that votes waits for a person's word.
        let by = self.one_that_is_on(step.roll)?;
        let members = self.devices[by].ledger()["members"].clone();
        let mut members = members.as_array()?.iter();
        let at = self.at(number);
        let device = &mut self.devices[at];
        members.find(|one| one["role"] == "voter" && one["id"] != *device.id)?;
        let from = device.copy.take()?;
        device.on = None;
        device.shown.clear();
        device.knows_backup = false;
        self.destroy_copies(at);
        let device = &mut self.devices[at];
        let root = device.home.root();
        let how = if step.roll.is_multiple_of(2) {
            fs::remove_dir_all(root).expect("a library that can be deleted");
            copy(&from, root);
            "in the place"
        } else {
            // The folders themselves stay, as where somebody copies over them.
            let mut files = Command::new("find");
            files.arg(root).args(["!", "-type", "d", "-delete"]);
            let _ = ran(&mut files).succeeded();
            copy(&from.join("."), root);
            "into the folders"
        };
        device.height = 0;
        device.start();
        let name = &device.name;
        Some(format!(
            "an old copy of the library of {name} is put back {how} of the present one"
        ))
    }

    fn replace_key(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        let device = &self.devices[at];
        if device.ledger()["quorum"] != true {
            return None;
        }
        let replaced = device.home.run(["recovery-key", "--replace", "--yes"]);
        if replaced.code != Some(0) {
            return Some(format!(
                "{} keeps the recovery key: {}",
                device.name,
                replaced.stderr.trim()
            ));
        }
        fs::write(self.recovery_key(), replaced.stdout).expect("the key is saved");
        Some(format!("{} replaces the recovery key", device.name))
    }

    fn remove(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        let by = self.devices[at].number;
        if self.devices[at].ledger()["quorum"] != true {
            return None;
        }
        let others = self
            .devices
            .iter()
            .filter(|one| self.has_other_voter(one))
            .map(|one| one.number);
        let others = others.filter(|&one| one != by && self.can_do_without(one));
        let number = choose(step.roll, others)?;
        let gone = self.at(number);
        let id = self.devices[gone].id.clone();
        let name = self.devices[gone].name.clone();
        let answer = self.devices[at].ask("DELETE", &format!("/api/v1/devices/{id}"), &Value::Null);
        let what = format!("{} removes {name}", self.devices[at].name);
        if answer.status != 200 {
            return Some(format!("{what}: {}", refused(&answer)));
        }
        let state = text(&answer.json()["state"]);
        if state == "pending" {
            // It is needed until that is decided.
            self.settle_members();
        }
        self.destroy_copies(gone);
        self.devices.retain(|one| one.number != number);
        Some(format!("{what} ({state}), and throws it away"))
    }
}

/// Copies a folder, whether or not it is in use.
pub fn copy(from: &Path, to: &Path) {
    let copied = ran(Command::new("cp").arg("-a").arg(from).arg(to));
    // Of a folder in use a file that is only there for a moment may be gone before its turn.
    let mut faults = copied.stderr.lines();
    let expected = |fault: &str| {
        fault.ends_with("No such file or directory") || fault.ends_with("while being copied")
    };
    assert!(faults.all(expected), "{}", copied.stderr);
}

impl World {
    /// Switches everything on and waits until all devices are up to date; then every original can be had
    /// from each of them.
    ///
    /// # Panics
    /// They do not come to agree, or an original cannot be had.
    pub fn settle(&mut self) {
        self.plug();
        self.switch(|_| true);
        self.finish_cards();
        until("all devices are up to date", || {
            let all: Vec<_> = self.devices.iter().map(Device::ledger).collect();
            let late = self.devices.iter().zip(&all);
            let mut late = late.filter_map(|(device, one)| {
                let reason = not_up_to_date(one, &all[0], self.backup.used)?;
                Some(format!("{}: {reason}", device.name))
            });
            late.next()
        });
        let members = self.devices[0].ledger()["members"].clone();
        for device in &mut self.devices {
            let mut members = members.as_array().into_iter().flatten();
            device.drops = !members.any(|one| one["id"] == *device.id && one["placement"] == "all");
            device.owes = false;
            device.knows_backup = self.backup.used;
        }
        for photo in self
            .photos
            .iter()
            .filter(|photo| photo.safe && !photo.disputed)
        {
            for device in &self.devices {
                let path = format!("/api/v1/photos/{}/original", photo.id);
                let answer = device.client().get(&path);
                let whose = &device.name;
                let name = photo.name();
                assert!(
                    answer.status == 200,
                    "{whose} cannot show {name}: {}",
                    refused(&answer)
                );
                assert!(
                    answer.body == photo.bytes,
                    "{whose} shows other bytes for {name}"
                );
            }
        }
        until("the backup holds what it is said to hold", || {
            let sure = |photo: &&Photo| photo.safe && !photo.disputed && !photo.spoiled_in_backup;
            let mut photos = self.photos.iter().filter(sure).filter(|_| self.backup.used);
            let missing = photos.find(|photo| self.in_backup(photo).is_none())?;
            Some(format!("{} is not there", missing.name()))
        });
    }

    /// Waits until a change of the members that is pending is decided.
    fn settle_members(&mut self) {
        self.switch(|_| true);
        until("the removal is decided", || {
            let mut ledgers = self.devices.iter().map(Device::ledger);
            let removed = ledgers.any(|one| one["standing"] == "removed");
            (!removed).then(|| "nobody is removed".to_owned())
        });
    }
}

/// Why a device is not up to date, if so.
fn not_up_to_date(ledger: &Value, first: &Value, has_backup: bool) -> Option<String> {
    let mut expected = vec![
        ("tip", first["tip"].clone()),
        ("pending", json!(0)),
        ("proving", Value::Null),
        ("lost", json!(0)),
    ];
    // A restored device shows what there was, and takes part from its first change on.
    if ledger["restored"] != true {
        expected.extend([("standing", json!("good")), ("quorum", json!(true))]);
    }
    for (name, value) in expected {
        if ledger[name] != value {
            return Some(format!("{name} is {}", ledger[name]));
        }
    }
    if !ledger["coming"].is_null() && ledger["coming"] != 0 {
        return Some(format!("{} originals are coming", ledger["coming"]));
    }
    let backup = &ledger["bucket"];
    // Before its first change, a restored device does not record the originals that it finds in the backup.
    let is_recorded = backup["waiting"] == 0 || ledger["restored"] == true;
    // For a week, a device tells of a spare PC that has tried the backup.
    let trouble = backup["trouble"].as_str();
    let is_well = trouble.is_none_or(|trouble| trouble.contains("has two ledgers"));
    let stored = is_well && is_recorded && backup["blocks_behind"] == 0;
    (has_backup && !stored).then(|| format!("the backup is {backup}"))
}
