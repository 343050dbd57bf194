//! Disks are unplugged, swapped, cloned and lost, and the PC is replaced.

use harness::drives::{Drive, copy_with_times};
use harness::library::{Household, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;

use super::{Disk, Family, LETTERS, Role, files_in, one_of, wait};

/// Plugs a disk in under one of the first free letters. Returns that.
pub(super) fn plug(drive: &mut Drive, pc: &Household, prng: &mut Prng) -> char {
    drive.unplug();
    let free = LETTERS
        .chain('a'..='z')
        .filter(|letter| !pc.drives().join(letter.to_string()).exists());
    let letter = one_of(prng, free.take(2)).expect("a free letter");
    drive.plug(pc, letter);
    letter
}

fn letter_of(drive: &Drive) -> Option<char> {
    drive
        .root()
        .file_name()?
        .to_str()?
        .chars()
        .next()
        .filter(|_| drive.is_plugged())
}

impl Family {
    fn some_disk(&self, prng: &mut Prng, is_wanted: impl Fn(Role, bool) -> bool) -> Option<usize> {
        let disks = self.disks.iter().enumerate();
        let wanted = disks.filter(|(_, disk)| is_wanted(disk.role, disk.drive.is_plugged()));
        one_of(prng, wanted.map(|(at, _)| at))
    }

    fn connected_photo_disk(&self, prng: &mut Prng) -> Option<usize> {
        self.some_disk(prng, |role, is_plugged| role == Role::Photos && is_plugged)
    }

    pub(super) fn unplug(&mut self, prng: &mut Prng) -> Option<String> {
        let disk = self.some_disk(prng, |_, is_plugged| is_plugged)?;
        self.disks[disk].drive.unplug();
        Some(format!("disk {disk} is unplugged"))
    }

    /// Any disk gets any letter, also one that was replaced long ago. While the old disk is connected, nothing says
    /// that the family uses a copy of it, so the PC has to see the copy alone first.
    pub(super) fn plug_any(&mut self, prng: &mut Prng) -> Option<String> {
        let is_new = |disk: &Disk| disk.role == Role::Photos && !disk.is_noticed;
        let has_new = self.disks.iter().any(is_new);
        let is_usable = |role, _| role != Role::Lost && !(role == Role::Retired && has_new);
        let at = self.some_disk(prng, is_usable)?;
        let disk = &mut self.disks[at];
        let letter = plug(&mut disk.drive, &self.pc, prng);
        Some(format!(
            "disk {at} ({:?}) is plugged in as {letter}",
            disk.role
        ))
    }

    /// A card gets the letter of a photo disk. It may have the same serial number, and a folder of the same name.
    pub(super) fn swap(&mut self, prng: &mut Prng) -> Option<String> {
        let disk = self.connected_photo_disk(prng)?;
        let letter = letter_of(&self.disks[disk].drive)?;
        let (mut card, kind) = match prng.below(3) {
            0 => (
                self.disks[disk].drive.with_same_serial(),
                "the same serial number",
            ),
            1 => (Drive::without_serial(), "no serial number"),
            _ => (Drive::blank(), "its own serial number"),
        };
        put(
            &card.root().join("DCIM/100CANON/IMG_0001.png"),
            &small(prng),
        );
        self.disks[disk].drive.unplug();
        card.plug(&self.pc, letter);
        let card = self.add_disk(card, Role::Stranger);
        Some(format!(
            "disk {card}, a card with {kind}, takes {letter} from disk {disk}"
        ))
    }

    /// The family goes on with a copy of a disk, and puts the old ones into the drawer.
    pub(super) fn clone_disk(&mut self, prng: &mut Prng) -> Option<String> {
        let old = self.connected_photo_disk(prng)?;
        let drive = &self.disks[old].drive;
        // A new disk that lacks the folder under its name looks like any other disk. Only a clone is known by its id.
        let is_moved = self.disks[old].has_unseen_move && drive.has_serial();
        let (copy, kind) = if prng.below(2) == 0 || is_moved {
            (drive.cloned(), "a clone")
        } else {
            let larger = Drive::blank();
            copy_with_times(&drive.root().join("."), &larger.root());
            (larger, "a larger disk")
        };
        self.disks[old].role = Role::Retired;
        for disk in self
            .disks
            .iter_mut()
            .filter(|one| one.role == Role::Retired)
        {
            disk.drive.unplug();
        }
        let new = self.add_disk(copy, Role::Photos);
        let letter = plug(&mut self.disks[new].drive, &self.pc, prng);
        for folder in self.folders.iter_mut().filter(|one| one.disk == Some(old)) {
            folder.disk = Some(new);
        }
        Some(format!(
            "disk {new}, {kind}, replaces disk {old} as {letter}"
        ))
    }

    pub(super) fn lose_disk(&mut self, prng: &mut Prng) -> Option<String> {
        let disk = self
            .connected_photo_disk(prng)
            .filter(|_| self.is_backed_up())?;
        self.disks[disk].drive.unplug();
        self.disks[disk].role = Role::Lost;
        self.folders.retain(|folder| folder.disk != Some(disk));
        Some(format!("disk {disk} dies"))
    }

    pub(super) fn move_backup(&mut self, prng: &mut Prng) -> String {
        if self.backup.is_plugged() && prng.below(3) == 0 {
            self.backup.unplug();
            return "the backup disk is unplugged".to_owned();
        }
        let letter = plug(&mut self.backup, &self.pc, prng);
        format!("the backup disk is plugged in as {letter}")
    }

    /// The new PC joins the laptop, or is restored from the backup. The home folder is copied to it, or lost.
    pub(super) fn replace_pc(&mut self, prng: &mut Prng) -> Option<String> {
        if !self.is_backed_up() {
            return None;
        }
        let old_id = crate::world::text(&self.get("ledger")["device"]["id"]);
        self.node = None;
        self.backup.unplug();
        for disk in &mut self.disks {
            disk.drive.unplug();
        }
        let name = self.name("PC");
        let pc = if let Some((_, laptop)) = &self.laptop {
            wait();
            laptop
                .run(["devices", "remove", &old_id, "--gone", "--yes"])
                .succeeded();
            laptop.joined(&name).with_drives()
        } else {
            Household::nowhere().on_another_machine().with_drives()
        };
        plug(&mut self.backup, &pc, prng);
        if self.laptop.is_none() {
            let mut restore =
                pc.command(["restore", "--ask-for-folders", "--device", &name, "--key"]);
            let backup = self.backup.root().join("Kinfolio Backup");
            ran(restore.arg(self.pc.recovery_key()).arg(backup)).succeeded();
        }
        let has_home = prng.below(2) == 0 && !files_in(&self.root_of(None)).is_empty();
        if has_home {
            copy_with_times(&self.root_of(None).join("."), &pc.folder("home"));
        } else {
            self.folders.retain(|folder| folder.disk.is_some());
        }
        self.pc = pc;
        self.switch_on();
        Some(format!(
            "{name} replaces the PC, {} its home folder",
            if has_home { "with" } else { "without" }
        ))
    }
}
