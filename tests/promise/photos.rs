//! What people do with photos.

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use harness::house;
use harness::http::{Answer, Client};
use harness::library::flip;
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::promises::Photo;
use crate::step::{Kind, PlannedStep, choose};
use crate::world::{Card, CopyLocation, Device, World, is_good, sha256, until};

/// Photos of one import by path.
const CARD_PHOTOS: usize = 4;

/// Longest time until a device is killed in the middle of its work, ms.
const WORK_MS_MAX: u64 = 300;

/// The same in a story, where only messages take time.
const SIMULATED_WORK_MS_MAX: u64 = 8;

impl World {
    /// Does what a step says with photos; says what that was. Nothing where it cannot be done now.
    pub fn with_photos(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        match step.kind {
            Kind::Import => Some(self.import(step, at)),
            Kind::Again => self.again(step, at),
            Kind::AgainOverDamage => self.again_over_damage(step, at),
            Kind::Card => Some(self.card(step, at)),
            Kind::Edit => {
                let photo = self.one_photo(step.photo)?;
                Some(self.edit(at, photo, &change(step)))
            }
            Kind::Trash => {
                let photo = self.one_photo(step.photo)?;
                Some(self.edit(at, photo, &json!({ "trash": true })))
            }
            Kind::Rescue => self.rescue(step, at),
            Kind::Purge => self.purge(step, at),
            Kind::Quarrel => self.quarrel(step, at),
            Kind::Undo if step.photo.is_multiple_of(2) => Some(self.undo(at)),
            Kind::Undo => Some(self.undo_by_name(step, at).unwrap_or_else(|| self.undo(at))),
            Kind::Look => self.look(step, at),
            Kind::KillAtWork => Some(self.kill_at_work(step, at)),
            Kind::Arrive(way) => {
                let photo = self.new_picture(step, 0);
                self.deliver(step, at, way, photo)
            }
            Kind::DeliverAndUndo(way) => self.deliver_and_undo(step, at, way),
            Kind::Work(work) => {
                let photo = self.subject(step, at, work)?;
                self.work(step, at, work, photo)
            }
            Kind::Race(work) => self.race(step, work),
            Kind::TidyUp => self.tidy_up(step, at),
            Kind::ChangedElsewhere => self.change_elsewhere(step),
            Kind::SavedOver(saver) => self.save_over(step, saver),
            Kind::InPlace(fate) => self.leave_in_place(step, at, fate),
            Kind::KeepBest => self.keep_best(step, at),
            Kind::Rename => self.rename(step, at),
            Kind::Redo => Some(format!(
                "{} redoes: {}",
                self.devices[at].name,
                self.devices[at]
                    .ask("POST", "/api/v1/redo", &json!({}))
                    .status
            )),
            _ => None,
        }
    }

    /// A device that is on, by its place in the list.
    pub fn one_that_is_on(&self, roll: u64) -> Option<usize> {
        let on = self.devices.iter().filter(|one| one.on.is_some());
        choose(roll, on.map(|one| one.number)).map(|number| self.at(number))
    }

    /// A photo that was reported as safe, by its place in the list.
    pub fn one_photo(&self, roll: u64) -> Option<usize> {
        self.photo_of(roll, |photo| photo.safe)
    }

    fn photo_of(&self, roll: u64, of: impl Fn(&Photo) -> bool) -> Option<usize> {
        let these = self.photos.iter().filter(|photo| of(photo));
        let number = choose(roll, these.map(|photo| photo.number))?;
        self.photos.iter().position(|photo| photo.number == number)
    }

    /// A picture that was never there; its place in the list.
    pub fn new_picture(&mut self, step: &PlannedStep, nth: usize) -> usize {
        let number = step.number * 10 + nth;
        let bytes = small(&mut Prng::new(step.roll ^ number as u64));
        self.photos.push(Photo::new(number, sha256(&bytes), bytes));
        self.photos.len() - 1
    }

    /// Notes what a device has answered to an upload.
    fn uploaded(&mut self, at: usize, photo: usize, answer: &Answer) -> String {
        if !matches!(answer.status, 200 | 201) {
            return refused(answer);
        }
        let told = answer.json();
        // A photo in the trash stays there, and it is said so.
        if told["trashed"] == false {
            self.photos[photo].safe = true;
        }
        if told["status"] == "added" {
            let device = self.devices[at].id.clone();
            self.photos[photo].imported_on.insert(device.clone());
            self.acknowledged(photo, &device, "added", Value::Null);
        }
        format!(
            "{} ({}, {})",
            told["status"],
            told["state"],
            self.photos[photo].name()
        )
    }

    /// Uploads a picture to a device; says what became of it.
    pub fn send_picture(&mut self, at: usize, photo: usize) -> String {
        let sent = upload(self.devices[at].client(), &self.photos[photo]);
        self.uploaded(at, photo, &sent)
    }

    fn import(&mut self, step: &PlannedStep, at: usize) -> String {
        let photo = self.new_picture(step, 0);
        let became = self.send_picture(at, photo);
        format!("{} imports a picture: {became}", self.devices[at].name)
    }

    fn again(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let photo = self.photo_of(step.photo, |_| true)?;
        let became = self.send_picture(at, photo);
        Some(format!(
            "{} imports a picture again: {became}",
            self.devices[at].name
        ))
    }

    /// Where a good file is at hand, every stored copy of it may be damaged.
    fn again_over_damage(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let blob = |photo: &Photo| self.devices[at].home.blob(&photo.id);
        let at_hand = |photo: &Photo| photo.safe && is_good(&blob(photo), &photo.id);
        let photo = self.photo_of(step.photo, at_hand)?;
        let mut damaged = Vec::new();
        for place in self.copies(&self.photos[photo]) {
            damaged.push(self.spoil(photo, place));
        }
        let became = if step.number.is_multiple_of(2) {
            self.import_by_path(step, at, photo)
        } else {
            self.send_picture(at, photo)
        };
        if became.starts_with("refused") {
            for path in damaged {
                fs::write(path, &self.photos[photo].bytes).expect("a library that can be written");
            }
        }
        let name = &self.devices[at].name;
        Some(format!(
            "every copy of an original is damaged, and {name} imports its picture again: {became}"
        ))
    }

    /// As from a memory card that is in this device.
    fn import_by_path(&mut self, step: &PlannedStep, at: usize, photo: usize) -> String {
        let file = self.dir.path().join(format!("again {}.png", step.number));
        fs::write(&file, &self.photos[photo].bytes).expect("a file");
        let home = &self.devices[at].home;
        let imported = home.run(["import".as_ref(), file.as_os_str(), "--json".as_ref()]);
        if imported.code != Some(0) {
            return format!("refused, {}", imported.stderr);
        }
        let receipt = imported.json();
        format!("{} duplicate of 1 by path", receipt["duplicate"])
    }

    pub fn edit(&mut self, at: usize, photo: usize, change: &Value) -> String {
        let path = format!("/api/v1/photos/{}", self.photos[photo].id);
        let device = &self.devices[at];
        let id = device.id.clone();
        let name = device.name.clone();
        let answer = device.ask("PATCH", &path, change);
        let what = format!("{name} changes {}: {change}", self.photos[photo].name());
        if answer.status != 200 {
            return format!("{what}: {}", refused(&answer));
        }
        self.photos[photo].is_unwanted |= change["trash"] == true;
        self.acknowledged(photo, &id, "changed", change.clone());
        format!("{what} ({})", answer.json()["state"])
    }

    /// A person sees it in the trash and takes it out: from then on it is to stay.
    fn rescue(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let photo = self.photo_of(step.photo, |photo| self.is(at, photo, "trashed"))?;
        let was_safe = self.photos[photo].safe;
        let what = self.edit(at, photo, &json!({ "trash": false }));
        let device = &self.devices[at];
        let kept = &self.photos[photo];
        let here = is_good(&device.home.blob(&kept.id), &kept.id);
        if !was_safe && here && !self.is(at, kept, "purged") && !self.is(at, kept, "trashed") {
            self.photos[photo].safe = true;
            self.photos[photo].disputed = true;
        }
        Some(what)
    }

    /// Whether a device says this of a photo.
    pub fn is(&self, at: usize, photo: &Photo, what: &str) -> bool {
        let path = format!("/api/v1/photos/{}", photo.id);
        let answer = self.devices[at].client().get(&path);
        answer.status == 200 && answer.json()[what] == true
    }

    fn purge(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let in_trash =
            |photo: &Photo| self.is(at, photo, "trashed") && !self.is(at, photo, "purged");
        let photo = self.photo_of(step.photo, in_trash)?;
        Some(self.purge_this(at, photo))
    }

    pub fn purge_this(&mut self, at: usize, photo: usize) -> String {
        let device = &self.devices[at];

        let id = &self.photos[photo].id;
        let body = json!({ "ids": [id], "last_copies": [id] });
        let answer = device.ask("POST", "/api/v1/purge", &body);
        let what = format!("{} purges {}", device.name, self.photos[photo].name());
        if answer.status != 200 {
            return format!("{what}: {}", refused(&answer));
        }
        // Somebody may have worked on it whom this device has not heard of.
        let history = device
            .client()
            .get(&format!("/api/v1/photos/{id}/history"))
            .json();
        let versions = self.versions_of(photo);
        let rescuers: Vec<_> = versions
            .iter()
            .flat_map(|&version| self.photos[version].rescuers_unknown_to(&history))
            .collect();
        let mut kept = false;
        for version in versions {
            let purged = &mut self.photos[version];
            let is_rescued = self.devices.iter().any(|one| {
                !purged.spoiled_on.contains(&one.id)
                    && one.id != device.id
                    && rescuers.contains(&one.id)
            });
            purged.safe &= is_rescued;
            purged.was_purged = true;
            purged.disputed |= is_rescued;
            kept |= is_rescued;
        }
        let but = if kept {
            ", which another device has rescued"
        } else {
            ""
        };
        format!("{what}{but} ({})", answer.json()["state"])
    }

    /// All know that a photo is in the trash; then the one device is on alone, and the others after it.
    fn quarrel(&mut self, step: &PlannedStep, rescuer: usize) -> Option<String> {
        let others = (0..self.devices.len()).filter(|&at| at != rescuer);
        let purger = choose(step.roll, others)?;
        let home = &self.devices[rescuer].home;
        let here = |photo: &Photo| photo.safe && is_good(&home.blob(&photo.id), &photo.id);
        let photo = self.photo_of(step.photo, here)?;
        self.switch(|_| true);
        // Work that a device has not shown yet keeps the photo out of its trash. So does work that is still pending on
        // a device that was alone until now.
        until("all show all work", || {
            let ledgers: Vec<_> = self.devices.iter().map(Device::ledger).collect();
            if let Some(late) = ledgers.iter().find(|ledger| ledger["pending"] != 0) {
                return Some(format!("{} has pending edits", late["device"]["name"]));
            }
            let heights = ledgers.iter().map(|ledger| ledger["height"].as_u64());
            let last = heights.max()?;
            let shown = |at| self.record(at, photo)["as_of"].as_u64();
            let shown: Vec<_> = (0..self.devices.len()).map(shown).collect();
            let is_late = shown.iter().any(|height| *height != last);
            is_late.then(|| format!("they show {shown:?} of {last:?}"))
        });
        let trashed = self.edit(purger, photo, &json!({ "trash": true }));
        until("all know what is in the trash", || {
            let knows = self.is(rescuer, &self.photos[photo], "trashed");
            (!knows).then(|| format!("{} does not", self.devices[rescuer].name))
        });
        self.switch(|at| at == rescuer);
        let rescued = self.edit(rescuer, photo, &json!({ "trash": false }));
        self.check();
        self.switch(|at| at != rescuer);
        let purged = self.purge_this(purger, photo);
        self.switch(|_| true);
        Some(format!("{trashed}; alone, {rescued}; meanwhile, {purged}"))
    }

    pub fn undo(&mut self, at: usize) -> String {
        let device = &self.devices[at];
        let answer = device.ask("POST", "/api/v1/undo", &json!({}));
        for photo in &mut self.photos {
            photo.is_unwanted |= photo.imported_on.contains(&device.id);
        }
        let done = match answer.status {
            200 => format!("{} ({})", answer.json()["what"], answer.json()["state"]),
            _ => refused(&answer),
        };
        format!("{} takes back what it did last: {done}", device.name)
    }

    /// A person clicks *Undo* in a notice, after somebody else has changed the same photo at the same device.
    fn undo_by_name(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let photo = self.one_photo(step.photo)?;
        let id = self.photos[photo].id.clone();
        let slip = json!({ "ids": [id], "change": { "add_tags": ["slip"] } });
        let slipped = self.devices[at].ask("POST", "/api/v1/edits", &slip);
        let action = slipped.json()["action"].as_str()?.to_owned();
        let changed = self.edit(at, photo, &json!({ "add_tags": ["meant"] }));
        let path = format!("/api/v1/undo?action={action}");
        let answer = self.devices[at].ask("POST", &path, &json!({}));
        if answer.status != 200 {
            return Some(format!(
                "{changed}; an earlier change stays: {}",
                refused(&answer)
            ));
        }
        let tags = self.record(at, photo)["tags"].to_string();
        assert!(
            tags.contains("meant") && !tags.contains("slip"),
            "{changed}, and has {tags}"
        );
        Some(format!("{changed}, and takes back the change before that"))
    }

    /// An original is what it was, or it is said that it cannot be had now.
    fn look(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let photo = &self.photos[self.one_photo(step.photo)?];
        let device = &self.devices[at];
        let path = format!("/api/v1/photos/{}/original", photo.id);
        let answer = device.client().get(&path);
        let what = format!("{} shows {}", device.name, photo.name());
        match answer.status {
            200 => {
                assert!(answer.body == photo.bytes, "{what}: these are other bytes");
                Some(what)
            }
            _ => Some(format!("{what}: {}", refused(&answer))),
        }
    }

    /// Pictures are imported by path, and the power fails meanwhile. What was begun goes on.
    fn card(&mut self, step: &PlannedStep, at: usize) -> String {
        let number = self.devices[at].number;
        let folder = self.dir.path().join(format!("card {}", step.number));
        fs::create_dir(&folder).expect("a folder");
        let photos: Vec<_> = (0..CARD_PHOTOS)
            .map(|nth| self.new_picture(step, nth))
            .collect();
        for &photo in &photos {
            self.photos[photo]
                .imported_on
                .insert(self.devices[at].id.clone());
            let photo = &self.photos[photo];
            let file = folder.join(format!("IMG_{:04}.png", photo.number));
            fs::write(file, &photo.bytes).expect("a file");
        }
        let device = &mut self.devices[at];
        let what = format!("{} imports {CARD_PHOTOS} pictures from a card", device.name);
        let mut command = None;
        if device.home.is_in_wine() {
            let import = command.insert(
                device
                    .home
                    .command(["import"])
                    .arg(&folder)
                    .spawn()
                    .unwrap(),
            );
            let has_begun = harness::library::eventually("the import begins or is refused", || {
                let has_ended = import.try_wait().unwrap().is_some();
                let imports = device.client().get("/api/v1/imports").json().to_string();
                let is_listed = imports.contains(&format!("card {}\"", step.number));
                (is_listed || has_ended).then_some(is_listed)
            });
            if !has_begun {
                return format!("{what}: refused");
            }
        } else {
            let answer = device.home.at_socket().send(
                "POST",
                "/api/v1/imports",
                &json!({ "paths": [folder] }),
            );
            if answer.status != 202 {
                return format!("{what}: {}", refused(&answer));
            }
        }
        let mut prng = Prng::new(step.roll);
        let_it_work(&mut prng);
        let (node, _) = device.on.take().expect("it is on");
        node.kill();
        command.as_mut().map(harness::library::wait);
        let card = Card {
            device: number,
            pocket: folder.with_extension("pocket"),
            folder,
            photos,
        };
        let absent = prng.below(2) == 0;
        if absent {
            fs::rename(&card.folder, &card.pocket).expect("a folder that can be renamed");
        }
        device.start();
        self.cards.push(card);
        let then = if absent { ", without the card" } else { "" };
        format!("{what}, loses its power and is started again{then}")
    }

    /// The cards are back in their slots, and what was to be imported from them is.
    pub fn finish_cards(&mut self) {
        for card in std::mem::take(&mut self.cards) {
            let Some(at) = self
                .devices
                .iter()
                .position(|one| one.number == card.device)
            else {
                continue;
            };
            if card.pocket.exists() {
                fs::rename(&card.pocket, &card.folder).expect("a folder that can be renamed");
                let device = &mut self.devices[at];
                let (node, _) = device.on.take().expect("it is on");
                assert!(node.terminate().success());
                device.start();
            }
            let device = &self.devices[at];
            until("an import that was killed has gone on", || {
                let missing = card.photos.iter().map(|&photo| &self.photos[photo]);
                let mut missing = missing.filter(|photo| {
                    let path = format!("/api/v1/photos/{}", photo.id);
                    device.client().get(&path).status == 404
                });
                let missing = missing.next()?.name();
                Some(format!("{} does not know {missing}", device.name))
            });
            for photo in card.photos {
                self.photos[photo].safe |= !self.is(at, &self.photos[photo], "trashed");
            }
        }
    }

    /// A device loses its power while it takes pictures and edits. What it has acknowledged counts.
    fn kill_at_work(&mut self, step: &PlannedStep, at: usize) -> String {
        let known = self.one_photo(step.photo);
        let new: Vec<_> = (0..3).map(|nth| self.new_picture(step, nth)).collect();
        for &photo in &new {
            self.photos[photo]
                .imported_on
                .insert(self.devices[at].id.clone());
        }
        let mut requests = Vec::new();
        for (nth, &photo) in new.iter().enumerate() {
            if let Some(known) = known {
                let tag = json!({ "add_tags": [format!("work/{}-{nth}", step.number)] });
                requests.push((known, Some(tag)));
            }
            requests.push((photo, None));
        }
        let (node, client) = self.devices[at].on.as_ref().expect("it is on");
        let photos = &self.photos;
        let request = |(photo, tag): &(usize, Option<Value>)| match tag {
            Some(tag) => {
                let path = format!("/api/v1/photos/{}", photos[*photo].id);
                (
                    "PATCH",
                    path,
                    "application/json",
                    tag.to_string().into_bytes(),
                )
            }
            None => {
                let path = format!("/api/v1/files?name=IMG_{:04}.png", photos[*photo].number);
                ("POST", path, "image/png", photos[*photo].bytes.clone())
            }
        };
        let ask = |one| {
            let (method, path, kind, body) = request(one);
            client
                .try_ask(method, &path, &[("content-type", kind)], &body)
                .ok()
        };
        let mut prng = Prng::new(step.roll);
        let answers: Vec<_> = if house::is_story() {
            let last = prng.below(requests.len() as u64) as usize;
            let answers = requests[..last].iter().map(ask).collect();
            let (method, path, kind, body) = request(&requests[last]);
            let _unanswered = client.begin(method, &path, &[("content-type", kind)], &body);
            let_it_work(&mut prng);
            answers
        } else {
            std::thread::scope(|scope| {
                let work = scope.spawn(|| requests.iter().map(ask).collect());
                let_it_work(&mut prng);
                node.signal("KILL");
                work.join().expect("a client that bears it")
            })
        };
        let device = &mut self.devices[at];
        device.on = None;
        device.start();
        let id = device.id.clone();
        let name = device.name.clone();
        let mut taken = 0;
        for ((photo, tag), answer) in requests.into_iter().zip(answers) {
            let Some(answer) = answer.filter(|answer| matches!(answer.status, 200 | 201)) else {
                continue;
            };
            taken += 1;
            match tag {
                Some(tag) => self.acknowledged(photo, &id, "changed", tag),
                None => drop(self.uploaded(at, photo, &answer)),
            }
        }
        format!(
            "{name} loses its power at work, having acknowledged {taken} of it, and is started again"
        )
    }

    /// A good copy of a photo is damaged, the length staying the same, where there is another.
    pub fn damage(&mut self, step: &PlannedStep) -> Option<String> {
        let spare = |photo: &Photo| -> Vec<CopyLocation> {
            let places = self.copies(photo).into_iter();
            places
                .filter(|&place| self.has_another(photo, place))
                .collect()
        };
        let photo = self.photo_of(step.photo, |photo| photo.safe && !spare(photo).is_empty())?;
        let places = spare(&self.photos[photo]);
        let place = places[usize::try_from(step.roll % places.len() as u64).expect("a place")];
        self.spoil(photo, place);
        let whose = match place {
            CopyLocation::Device(number) => &self.devices[self.at(number)].name,
            CopyLocation::Backup => "the backup",
        };
        Some(format!(
            "{} is damaged in {whose}",
            self.photos[photo].name()
        ))
    }

    /// Damages a good copy; where that is.
    fn spoil(&mut self, photo: usize, place: CopyLocation) -> PathBuf {
        let damaged = &self.photos[photo];
        let path = match place {
            CopyLocation::Device(number) => self.devices[self.at(number)].home.blob(&damaged.id),
            CopyLocation::Backup => self.in_backup(damaged).expect("a good copy"),
        };
        flip(&path);
        if let CopyLocation::Device(number) = place {
            let id = self.devices[self.at(number)].id.clone();
            self.photos[photo].spoiled_on.insert(id);
        }
        self.photos[photo].spoiled_in_backup |= place == CopyLocation::Backup;
        path
    }
}

/// Lets a random time pass before a device is killed.
fn let_it_work(prng: &mut Prng) {
    if house::is_story() {
        house::pass(Duration::from_millis(prng.below(SIMULATED_WORK_MS_MAX)));
    } else {
        std::thread::sleep(Duration::from_millis(prng.below(WORK_MS_MAX)));
    }
}

/// A change of a sort that the roll decides, which no other step makes.
pub fn change(step: &PlannedStep) -> Value {
    let word = format!("word{}", step.number);
    match Prng::new(step.roll).below(9) {
        0 => json!({ "caption": word }),
        1 => json!({ "add_tags": [word] }),
        2 => json!({ "add_albums": [word] }),
        3 => json!({ "add_people": [word] }),
        4 => json!({ "rating": 1 + step.number % 5 }),
        5 => json!({ "favorite": step.number.is_multiple_of(2) }),
        6 => json!({ "taken_at": format!("2019-07-12T10:{:02}:30+02:00", step.number % 60) }),
        7 => json!({ "position": [48.5, step.number % 90] }),
        _ => {
            json!({ "caption": word, "rating": 5, "add_tags": ["all", word], "remove_tags": ["x"], "remove_albums": ["x"], "remove_people": ["x"] })
        }
    }
}

fn upload(client: &Client, photo: &Photo) -> Answer {
    let path = format!("/api/v1/files?name=IMG_{:04}.png", photo.number);
    client.ask("POST", &path, &[], &photo.bytes)
}

/// What a device said instead of doing it.
pub fn refused(answer: &Answer) -> String {
    let problem = answer.json();
    format!("refused, {} {}", answer.status, problem["detail"])
}
