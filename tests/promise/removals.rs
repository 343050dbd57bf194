//! Only a person's informed decision removes something: all kinds of work, and what tries to remove it.

use harness::pictures::{put, sidecar, with_raw_and_video};
use harness::prng::Prng;
use harness::vision;
use serde_json::{Value, json};

use crate::photos::change;
use crate::promises::Photo;
use crate::step::{PlannedStep, Way, Work, choose};
use crate::ways::{accepted, family_phone, import};
use crate::world::{World, sha256, until};

impl World {
    /// Nothing is in a device's trash that no person has sent there.
    pub fn check_trash(&self, at: usize) {
        let Some((_, client)) = &self.devices[at].on else {
            return;
        };
        let found = client
            .get("/api/v1/search?q=is:trashed&limit=200")
            .is(200)
            .json();
        for (place, photo) in self.photos.iter().enumerate() {
            let versions = self.versions_of(place);
            if versions.iter().any(|&one| self.photos[one].is_unwanted) {
                continue;
            }
            assert!(
                found["photos"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .all(|hit| hit["id"] != *photo.id),
                "nobody has put {} into the trash",
                photo.name()
            );
        }
    }

    pub fn record(&self, at: usize, photo: usize) -> Value {
        self.devices[at]
            .client()
            .get(&format!("/api/v1/photos/{}", self.photos[photo].id))
            .json()
    }

    /// Settles, and waits until every device also shows what is decided.
    pub fn agree_on(&mut self, photo: usize) {
        self.settle();
        let height = self.devices[0].ledger()["height"].as_u64();
        until("all show the last block", || {
            (0..self.devices.len())
                .map(|at| self.record(at, photo))
                .find(|record| record["as_of"].as_u64() < height)
                .map(|record| record.to_string())
        });
    }

    /// Imports a new photo with its RAW file and video, or the picture of a face, which is found before this returns.
    fn import_files(
        &mut self,
        step: &PlannedStep,
        at: usize,
        has_face: bool,
    ) -> Option<Vec<usize>> {
        let files = if has_face {
            vec![(
                "jpg",
                [
                    std::fs::read(vision::face(1, 1)).unwrap(),
                    step.roll.to_be_bytes().into(),
                ]
                .concat(),
            )]
        } else {
            with_raw_and_video(&mut Prng::new(step.roll), 3).into()
        };
        let folder = self.dir.path().join(format!("camera {}", step.number));
        let first = self.photos.len();
        for (ending, bytes) in &files {
            put(&folder.join(format!("DSC_{}.{ending}", step.number)), bytes);
        }
        import(&self.devices[at], &folder)?;
        for (nth, (_, bytes)) in files.into_iter().enumerate() {
            self.photos.push(Photo {
                safe: true,
                imported_on: [self.devices[at].id.clone()].into(),
                ..Photo::new(step.number * 10 + 5 + nth, sha256(&bytes), bytes)
            });
        }
        if has_face {
            let device = &mut self.devices[at];
            vision::install_models(&device.home, &["faces"]);
            device.on.take()?.0.terminate();
            device.start();
            until("a face is found", || {
                Some(self.record(at, first))
                    .filter(|record| record["faces"][0].is_null())
                    .map(|record| record.to_string())
            });
        }
        Some((first..self.photos.len()).collect())
    }

    /// A photo that is fit for this work.
    pub fn subject(&mut self, step: &PlannedStep, at: usize, work: Work) -> Option<usize> {
        match work {
            Work::Face => self.import_files(step, at, true)?.pop(),
            _ => self.one_photo(step.photo),
        }
    }

    /// `None` if the device refuses it.
    pub fn work(
        &mut self,
        step: &PlannedStep,
        at: usize,
        work: Work,
        photo: usize,
    ) -> Option<String> {
        self.devices[at].owes = true;
        let device = &self.devices[at];
        let id = &self.photos[photo].id;
        let record = self.record(at, photo);
        let ask = |method, path: &str, body: Value| {
            accepted(device.ask(method, &format!("/api/v1/{path}"), &body)).map(drop)
        };
        let edit = |change| ask("PATCH", &format!("photos/{id}"), change);
        if matches!(work, Work::Cover | Work::Reorder)
            && !record["albums"].as_array()?.contains(&json!("Book"))
        {
            edit(json!({ "add_albums": ["Book"] }))?;
        }
        match work {
            Work::Describe => edit(change(step)),
            Work::Field => {
                ask("POST", "fields", json!({ "name": "Box", "type": "number" }));
                edit(json!({ "fields": { "Box": step.number }, "position": null }))
            }
            Work::Rotate => ask("POST", "rotate", json!({ "ids": [id], "degrees": 90 })),
            Work::Shift => ask("POST", "shift", json!({ "ids": [id], "seconds": 3600 })),
            Work::Title => {
                let change = json!({ "title": format!("Title {}", step.number), "adjustments": { "warmth": 20 } });
                let phone = family_phone(device, step.number)?;
                accepted(phone.send("PATCH", &format!("/api/v1/photos/{id}"), &change)).map(drop)
            }
            Work::Separate => edit(json!({ "separate": true })),
            Work::Hide => edit(json!({ "hidden": true, "archived": true })),
            Work::Sidecar => {
                (record["trashed"] == false).then_some(())?;
                let xmp = sidecar("xmp:Rating", "2");
                let path = format!("/api/v1/files?name=a.png&beside={}", xmp.len());
                accepted(device.client().ask(
                    "POST",
                    &path,
                    &[],
                    &[&xmp[..], &self.photos[photo].bytes].concat(),
                ))
                .map(drop)
            }
            Work::Cover => ask(
                "PATCH",
                "albums/Book/settings",
                json!({ "cover": id, "folder": "Shelf", "search": "rating:5" }),
            ),
            Work::Reorder => ask("POST", "albums/Book/reorder", json!({ "ids": [id] })),
            Work::Face => ask(
                "POST",
                "face-decisions",
                json!({ "action": "name", "name": "Anna", "faces": [{ "photo": id, "area": record["faces"][0]["area"] }] }),
            ),
            Work::UndoTrash => {
                if record["trashed"] == false {
                    self.edit(at, photo, &json!({ "trash": true }));
                }
                self.undo(at);
                Some(())
            }
        }?;
        Some(format!(
            "{} works on {}: {work:?}",
            self.devices[at].name,
            self.photos[photo].name()
        ))
    }

    /// Moves files to the trash, and purges them if asked to.
    pub fn remove_files(&mut self, at: usize, files: &[usize], purges: bool) {
        let device = &self.devices[at];
        let ids = files
            .iter()
            .map(|&file| self.photos[file].id.clone())
            .collect::<Vec<_>>();
        let _ = device
            .ask(
                "POST",
                "/api/v1/edits",
                &json!({ "ids": ids, "change": { "trash": true } }),
            )
            .is(200);
        if purges {
            let _ = device
                .ask(
                    "POST",
                    "/api/v1/purge",
                    &json!({ "ids": ids, "last_copies": ids }),
                )
                .is(200);
        }
        for &file in files {
            self.photos[file].is_unwanted = true;
            self.photos[file].was_purged |= purges;
        }
    }

    /// Waits until all devices show these files outside the trash, and can produce their originals.
    pub fn expect_kept(&mut self, files: &[usize]) {
        self.plug();
        self.switch(|_| true);
        until("unseen work has kept the photo", || {
            for &file in files {
                assert!(
                    !self.copies(&self.photos[file]).is_empty(),
                    "{} was deleted in spite of unseen work",
                    self.photos[file].name()
                );
            }
            let tip = self.devices[0].ledger()["tip"].clone();
            if let Some(late) = self
                .devices
                .iter()
                .find(|one| one.ledger()["pending"] != 0 || one.ledger()["tip"] != tip)
            {
                return Some(format!("{} is behind", late.name));
            }
            let mut records = (0..self.devices.len())
                .flat_map(|at| files.iter().map(move |&file| (at, file)))
                .map(|(at, file)| self.record(at, file));
            records
                .find(|record| record["trashed"] == true || record["purged"] == true)
                .map(|record| record.to_string())
        });
        self.settle();
    }

    pub fn race(&mut self, step: &PlannedStep, work: Work) -> Option<String> {
        // The work of a device without a vote reaches the ledger after the purge. An undo finds nothing to revert then.
        let late = self
            .devices
            .iter()
            .position(|one| one.is_observer && work == Work::UndoTrash);
        let worker = late.or(choose(step.roll, 0..self.devices.len()))?;
        let purger = choose(
            step.photo,
            (0..self.devices.len()).filter(|&at| at != worker),
        )?;
        self.settle();
        let files = self.import_files(step, worker, work == Work::Face)?;
        self.edit(worker, files[0], &json!({ "add_albums": ["Book"] }));
        if work == Work::Field {
            // A field can be used once it is decided.
            self.work(step, worker, work, files[0]);
        }
        if work == Work::UndoTrash {
            self.remove_files(worker, &files, false);
        }
        self.agree_on(files[0]);
        // The backup would tell the one what the other has done.
        self.unplug();
        self.leave_alone(worker);
        let worked = self
            .work(step, worker, work, files[0])
            .expect("a device that works alone");
        self.check();
        self.switch(|_| false);
        self.switch(|at| at != worker);
        self.remove_files(purger, &files, true);
        until("the device has had its chance to delete the files", || {
            let pauses = self.devices[purger]
                .client()
                .metric("worker_pauses_total{worker=\"Purging\"}");
            pauses.is_none().then(String::new)
        });
        self.expect_kept(&files);
        Some(format!(
            "alone, {worked}; meanwhile, {} purges it",
            self.devices[purger].name
        ))
    }

    pub fn deliver_and_undo(&mut self, step: &PlannedStep, at: usize, way: Way) -> Option<String> {
        let other = match way {
            // A phone may send it to the same device, so that no other device has worked on it.
            Way::WebDav => at,
            _ => choose(step.roll, (0..self.devices.len()).filter(|&one| one != at))?,
        };
        self.settle();
        let photo = self.new_picture(step, 0);
        self.send_picture(at, photo);
        self.agree_on(photo);
        let story = if step.photo.is_multiple_of(2) {
            let delivered = self.deliver(step, other, way, photo)?;
            format!("{delivered}, which it has already; {}", self.undo(at))
        } else {
            let undone = self.undo(at);
            self.agree_on(photo);
            let delivered = self.deliver(step, other, way, photo)?;
            format!("{undone}; then {delivered}")
        };
        self.agree_on(photo);
        assert!(
            !self.is(at, &self.photos[photo], "trashed"),
            "an undo has trashed what came by {way:?} too"
        );
        Some(story)
    }

    pub fn keep_best(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let files = self.import_files(step, at, false)?;
        let copy = self.new_picture(step, 0);
        self.send_picture(at, copy);
        self.edit(at, copy, &json!({ "caption": "Scan" }));
        self.edit(at, files[0], &json!({ "caption": "Wedding" }));
        self.work(step, at, Work::Rotate, files[0]);
        let before = self.record(at, files[0]);
        let body = json!({ "keep": self.photos[copy].id, "others": [self.photos[files[0]].id], "group": true });
        let _ = self.devices[at]
            .ask("POST", "/api/v1/alike/keep", &body)
            .is(200);
        self.photos[files[0]].is_unwanted = true;
        let kept = self.record(at, copy);
        assert_eq!(
            [&kept["caption"], &kept["taken_at"], &kept["adjustments"]],
            [
                &json!("Scan / Wedding"),
                &before["taken_at"],
                &before["adjustments"]
            ]
        );
        let is_trashed = |&file: &usize| self.is(at, &self.photos[file], "trashed");
        let trashed: Vec<_> = files.iter().map(is_trashed).collect();
        assert_eq!(
            trashed[1..],
            [false, false],
            "the only RAW file and video stay"
        );
        // Only its original shows that a PNG is no animation, so a device that has dropped it keeps the photo.
        let device = &self.devices[at];
        let is_dropped = device.drops && !device.home.blob(&self.photos[files[0]].id).exists();
        assert!(
            trashed[0] || is_dropped,
            "the replaced picture is not in the trash"
        );
        Some(format!(
            "{} keeps {} as the best",
            self.devices[at].name,
            self.photos[copy].name()
        ))
    }

    pub fn rename(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let name = format!("old{}", step.number);
        accepted(self.devices[at].ask("POST", "/api/v1/tags", &json!({ "name": name })))?;
        self.edit(
            at,
            self.one_photo(step.photo)?,
            &json!({ "add_tags": [name] }),
        );
        accepted(self.devices[at].ask(
            "PATCH",
            &format!("/api/v1/tags/{name}"),
            &json!({ "name": "all" }),
        ))?;
        let place = json!({ "name": name, "position": [48.0, 2.0], "radius_m": 100_000 });
        // A household with an older device refuses it.
        if self.devices[at]
            .ask("POST", "/api/v1/own-places", &place)
            .status
            == 200
        {
            let listed = self.devices[at].client().get("/api/v1/own-places").json();
            assert!(
                listed["places"].as_array().unwrap().contains(&place),
                "{listed}"
            );
        }
        Some(format!("{} renames the tag {name}", self.devices[at].name))
    }
}
