//! What the product has promised of one photo, as it said so itself, and whether a history keeps it.

use std::collections::BTreeSet;

use serde_json::{Value, json};

/// A picture that somebody has wanted to import.
pub struct Photo {
    /// Never given to another.
    pub number: usize,
    /// The number of the first version of its file. That is its own, unless another program has changed that file.
    pub first_version: usize,
    /// SHA-256 of its file, hex.
    pub id: String,
    /// Its file, as on the card.
    pub bytes: Vec<u8>,
    /// Whether its original was reported as safe, and not purged since.
    pub safe: bool,
    /// Whether somebody has kept it whom another one's purge had not reached: it is to be somewhere, and
    /// the household may ask what is meant.
    pub disputed: bool,
    /// Whether a copy in the backup was damaged, which nobody may have noticed yet.
    pub spoiled_in_backup: bool,
    /// The devices on which a copy was damaged or destroyed in the same way.
    pub spoiled_on: BTreeSet<String>,
    /// Whether it was ever purged, which a device that still shows it may not know.
    pub was_purged: bool,
    /// Whether a person has asked for the trash, or undone an import that may be its own.
    pub is_unwanted: bool,
    /// The devices on which a person has added it.
    pub imported_on: BTreeSet<String>,
    /// Every edit that was in a history of it.
    pub told: Vec<Told>,
    /// Edits that were acknowledged.
    pub acknowledged: Vec<Acknowledged>,
}

/// An edit that some device has shown.
pub struct Told {
    /// Its id.
    pub edit: String,
    /// Its block; `None`, as far as is known it is pending with its author.
    pub height: Option<u64>,
    /// The device that wrote it.
    pub author: String,
    /// `added`, `changed` and so on.
    pub what: String,
    /// What was changed.
    pub change: Value,
}

/// An edit that a device has taken, committed or pending.
pub struct Acknowledged {
    /// The device.
    pub author: String,
    /// `added` or `changed`.
    pub what: &'static str,
    /// What was changed, if so.
    pub change: Value,
    /// Whether its device has shown it.
    pub found: bool,
}

impl Photo {
    /// A picture that nobody has imported yet.
    pub fn new(number: usize, id: String, bytes: Vec<u8>) -> Self {
        Self {
            number,
            first_version: number,
            id,
            bytes,
            safe: false,
            disputed: false,
            spoiled_in_backup: false,
            spoiled_on: BTreeSet::new(),
            was_purged: false,
            is_unwanted: false,
            imported_on: BTreeSet::new(),
            told: Vec::new(),
            acknowledged: Vec::new(),
        }
    }

    /// What it is called in a story.
    pub fn name(&self) -> String {
        format!("photo {} ({})", self.number, &self.id[..8])
    }

    /// Looks whether the history that `device` shows has all that it has to have, and learns what is new.
    ///
    /// # Errors
    /// What is missing.
    pub fn compare(&mut self, device: &str, shown: &Value) -> Result<(), String> {
        let height = shown["height"].as_u64().unwrap_or_default();
        let entries = shown["entries"].as_array().map_or(&[][..], Vec::as_slice);
        self.settle_acknowledged(device, entries)?;
        let name = self.name();
        let missing = self.told.iter().position(|told| {
            let due = match told.height {
                Some(block) => block <= height,
                None => told.author == device,
            };
            due && !entries.iter().any(|entry| entry["edit"] == *told.edit)
        });
        if let Some(at) = missing {
            let told = &self.told[at];
            // The household may decide that these come to nothing.
            let open = told.height.is_none() && matches!(told.what.as_str(), "purged" | "undone");
            if !open {
                return Err(format!(
                    "the history of {name} lacks the edit {} ({} {}) of block {:?}, at height {height}",
                    told.edit, told.what, told.change, told.height
                ));
            }
            self.told.remove(at);
        }
        for entry in entries {
            self.learn(entry)?;
        }
        Ok(())
    }

    /// What a device has acknowledged is in the history that it shows itself.
    fn settle_acknowledged(&mut self, device: &str, entries: &[Value]) -> Result<(), String> {
        for at in 0..self.acknowledged.len() {
            let one = &self.acknowledged[at];
            if one.found || one.author != device {
                continue;
            }
            let shown = entries.iter().filter(|entry| {
                let what = entry["what"].as_str().unwrap_or_default();
                entry["device"] == device
                    && what.starts_with(one.what)
                    && same_fields(&entry["change"], &one.change)
            });
            let all = self.acknowledged.iter();
            let alike = all.filter(|other| {
                (&other.author, other.what, &other.change) == (&one.author, one.what, &one.change)
            });
            if shown.count() < alike.count() {
                return Err(format!(
                    "{}: an edit was acknowledged, {} {}, and is not in the history of its own device",
                    self.name(),
                    one.what,
                    one.change
                ));
            }
            self.acknowledged[at].found = true;
        }
        Ok(())
    }

    fn learn(&mut self, entry: &Value) -> Result<(), String> {
        let edit = entry["edit"].as_str().unwrap_or_default();
        let height = entry["height"].as_u64();
        let Some(known) = self.told.iter_mut().find(|told| told.edit == edit) else {
            let text = |name: &str| entry[name].as_str().unwrap_or_default().to_owned();
            // Taking back that it was put into the trash takes it out of there, and the other way round.
            let undone = self.told.iter().find(|told| entry["undone"] == *told.edit);
            let was_trashed = undone.and_then(|told| told.change["trash"].as_bool());
            let change = match was_trashed {
                Some(was) => json!({ "trash": !was }),
                None => entry["change"].clone(),
            };
            self.told.push(Told {
                edit: edit.to_owned(),
                height,
                author: text("device"),
                what: text("what"),
                change,
            });
            return Ok(());
        };
        match (known.height, height) {
            (Some(before), Some(now)) if before != now => Err(format!(
                "the edit {edit} is in block {before} on one device and in block {now} on another"
            )),
            _ => {
                known.height = known.height.or(height);
                Ok(())
            }
        }
    }

    /// Forgets in which blocks its edits above `fork` are, because their branch is left. Each of them still has to be
    /// in the history of its author, and then on all devices in the one block that the new branch gives it.
    pub fn leave_branch(&mut self, fork: u64) {
        for told in &mut self.told {
            told.height = told.height.filter(|&height| height <= fork);
        }
    }

    /// The last block that tells of it.
    pub fn height(&self) -> u64 {
        let heights = self.told.iter().filter_map(|told| told.height);
        heights.max().unwrap_or_default()
    }

    /// Whether only this device may know something that was said of it.
    pub fn waits_on(&self, device: &str) -> bool {
        let pending = |told: &Told| told.height.is_none() && told.author == device;
        let unseen = |one: &Acknowledged| !one.found && one.author == device;
        self.told.iter().any(pending) || self.acknowledged.iter().any(unseen)
    }

    /// The devices that have worked on it, with edits that are not among the `shown` ones.
    pub fn rescuers_unknown_to(&self, shown: &Value) -> Vec<String> {
        let mut rescuers = Vec::new();
        for told in &self.told {
            let is_unknown = shown["entries"]
                .as_array()
                .into_iter()
                .flatten()
                .all(|entry| entry["edit"] != *told.edit);
            match (told.change["trash"].as_bool(), told.what.as_str()) {
                (Some(true), _) | (None, "undone" | "purged") => {
                    rescuers.retain(|one| *one != told.author);
                }
                (Some(false), _) | (None, "changed" | "found") if is_unknown => {
                    rescuers.push(told.author.clone());
                }
                _ => {}
            }
        }
        rescuers
    }
}

/// Whether two changes change the same; a device may write times and places in another way.
fn same_fields(shown: &Value, sent: &Value) -> bool {
    let (Some(shown), Some(sent)) = (shown.as_object(), sent.as_object()) else {
        return shown.is_null() && sent.is_null();
    };
    let same = |(name, value): (&String, &Value)| {
        let loosely = matches!(name.as_str(), "taken_at" | "position");
        shown.get(name).is_some_and(|one| loosely || one == value)
    };
    shown.len() == sent.len() && sent.iter().all(same)
}
