//! What a person has agreed to show through one link or TV, and whether its audience gets exactly that.
//!
//! Consent is for one version of a file, with the texts that the photo had then. It ends as soon as the family takes
//! something away or the audience stops getting it, so that nothing may return by itself.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{SharingFamily, Visibility, mark_of_latitude};
use crate::world::text;

/// What one audience may get.
pub(super) struct Consent {
    pub(super) album: &'static str,
    /// By the id of a file.
    photos: BTreeMap<String, Agreed>,
    /// The records of the photos that a person has shared on a spare PC, each with whether it has reached the album here.
    on_spare_pc: Vec<(Value, bool)>,
}

/// What may be sent with one file.
#[derive(Default)]
struct Agreed {
    /// There are several only between a yes and the next check.
    captions: BTreeSet<String>,
    /// Its title, names and position.
    details: BTreeSet<String>,
    /// The caption with which the audience must get the photo. Without one, they may lack the photo.
    due: Option<String>,
}

/// What an audience gets.
#[derive(Default)]
pub(super) struct Got {
    /// The captions of the listed photos, by their ids.
    pub(super) listed: BTreeMap<String, String>,
    /// The pictures that are listed, or that are sent for any of their ids.
    pub(super) pictures: BTreeSet<usize>,
    /// All lists and files.
    pub(super) bytes: Vec<u8>,
}

/// The records of the photos that the family sees in an album, by their ids.
pub(super) type Members = BTreeMap<String, Value>;

fn details_of(record: &Value) -> BTreeSet<String> {
    let names = record["people"].as_array().into_iter().flatten();
    let texts = names.chain([&record["title"]]).map(text);
    texts.chain(position_of(record)).collect()
}

fn position_of(record: &Value) -> Option<String> {
    record["position"][0].as_f64().map(mark_of_latitude)
}

/// Whether an id names any version of a photo.
fn is_version(id: &str, record: &Value) -> bool {
    let mut versions = record["versions"].as_array().into_iter().flatten();
    record["id"] == id || versions.any(|version| version == id)
}

impl Consent {
    /// Agrees to these photos as they are now.
    pub(super) fn to(album: &'static str, members: &Members) -> Self {
        let mut consent = Self {
            album,
            photos: BTreeMap::new(),
            on_spare_pc: Vec::new(),
        };
        members.values().for_each(|record| consent.agree(record));
        consent
    }

    /// Agrees to a photo as it is now.
    pub(super) fn agree(&mut self, record: &Value) {
        self.excuse(record);
        let agreed = self.photos.entry(text(&record["id"])).or_default();
        agreed.captions.insert(text(&record["caption"]));
        agreed.details.extend(details_of(record));
        agreed.due = Some(text(&record["caption"]));
    }

    /// Agrees to a photo that a person puts into the album. One that the audience has already stays as they have it.
    pub(super) fn agree_if_new(&mut self, record: &Value) {
        if self.of_photo(record).next().is_none() {
            self.agree(record);
        }
    }

    /// Agrees to a photo on another branch. That counts only after [`Self::follow_spare_pc`].
    pub(super) fn agree_on_spare_pc(&mut self, record: &Value) {
        self.on_spare_pc.push((record.clone(), false));
    }

    /// A restore follows the branch with the most epochs, which is that of a spare PC.
    pub(super) fn follow_spare_pc(&mut self) {
        for (record, _) in std::mem::take(&mut self.on_spare_pc) {
            self.agree_if_new(&record);
        }
    }

    /// Agrees to the caption or position that a person has given a photo, if the audience has that photo.
    pub(super) fn agree_to_values(&mut self, record: &Value, change: &Value) {
        for agreed in self.of_photo(record) {
            if let Some(caption) = change["caption"].as_str() {
                agreed.captions.insert(caption.to_owned());
                agreed.due = agreed.due.take().map(|_| caption.to_owned());
            }
            agreed.details.extend(position_of(change));
        }
    }

    fn of_photo(&mut self, record: &Value) -> impl Iterator<Item = &mut Agreed> {
        let photos = self.photos.iter_mut();
        photos.filter_map(move |(id, agreed)| is_version(id, record).then_some(agreed))
    }

    /// The audience may lack a photo, or have it as before.
    pub(super) fn excuse(&mut self, record: &Value) {
        self.of_photo(record).for_each(|agreed| agreed.due = None);
    }

    /// An undo takes a published caption off its link, also if an earlier one returns at home.
    fn follow_undo(&mut self, before: &Members, now: &Members) {
        for (id, record) in before {
            if now
                .get(id)
                .is_some_and(|now| now["caption"] != record["caption"])
            {
                let is_undone =
                    |agreed: &&mut Agreed| agreed.due.as_deref() == record["caption"].as_str();
                for agreed in self.of_photo(record).filter(is_undone) {
                    (agreed.captions, agreed.due) = (BTreeSet::new(), None);
                }
            }
        }
    }

    /// A TV has a caption only while the family has the same one, whether that was undone or replaced.
    fn follow_captions(&mut self, members: &Members) {
        for record in members.values() {
            let caption = text(&record["caption"]);
            for agreed in self.of_photo(record) {
                agreed.captions.retain(|one| *one == caption);
                if let Some(due) = agreed.due.as_mut().filter(|due| **due != caption) {
                    due.clear();
                }
            }
        }
    }

    /// The audience may get less than before, once.
    pub(super) fn allow_less(&mut self) {
        self.photos.values_mut().for_each(|one| one.due = None);
    }

    pub(super) fn end(&mut self) {
        self.photos.clear();
    }

    /// Ends the consent to what the family has taken away. The files of a link in a cloud cannot be changed, so there
    /// a photo may go with its caption.
    fn follow(&mut self, members: &Members, waiting: &BTreeSet<String>, is_fixed: bool) {
        self.on_spare_pc.retain_mut(|(shared, has_arrived)| {
            let id = text(&shared["id"]);
            let is_member = members.values().any(|record| is_version(&id, record));
            !std::mem::replace(has_arrived, is_member) || is_member
        });
        self.photos.retain(|id, agreed| {
            let Some(record) = members.values().find(|record| is_version(id, record)) else {
                agreed.due = None;
                return self.album == "Dogs" && waiting.contains(id);
            };
            agreed.details = &agreed.details & &details_of(record);
            if record["caption"] == "" {
                agreed.captions = BTreeSet::from([String::new()]);
                let due = agreed.due.take().filter(|due| due.is_empty() || !is_fixed);
                agreed.due = due.map(|_| String::new());
            }
            true
        });
    }

    /// Ends the consent to what the audience no longer gets. They must go on getting the rest.
    pub(super) fn narrow_to(&mut self, got: &Got, waiting: &BTreeSet<String>) {
        self.photos.retain(|id, agreed| {
            agreed.due = got.listed.get(id).cloned();
            if let Some(caption) = &agreed.due {
                agreed.captions.retain(|one| one == caption);
            }
            agreed.due.is_some() || self.album == "Dogs" && waiting.contains(id)
        });
    }
}

impl SharingFamily {
    pub(super) fn members(&self, album: &str) -> Members {
        let path = format!("/api/v1/albums/{album}/photos");
        let page = self.node().client().get(&path).json();
        let ids = page["photos"].as_array().into_iter().flatten();
        ids.map(|photo| text(&photo["id"]))
            .map(|id| (id.clone(), self.record(&id).unwrap()))
            .collect()
    }

    /// The record of the photo that has this file as a version, if it is in the album.
    pub(super) fn member(&self, album: &str, id: &str) -> Option<Value> {
        let mut members = self.members(album).into_values();
        members.find(|record| is_version(id, record))
    }

    /// What a person agrees to who shares a whole album. That is never a photo which is in it only because recognition
    /// has not looked at it.
    pub(super) fn consent_to(&self, album: &'static str) -> Consent {
        let mut members = self.members(album);
        if album == "Dogs" {
            let analysed = self.analysed();
            let is_added = |record: &Value| record["albums"].to_string().contains(album);
            members.retain(|id, record| analysed.contains(id) || is_added(record));
        }
        Consent::to(album, &members)
    }

    fn consents(&mut self) -> impl Iterator<Item = &mut Consent> {
        let links = self.links.iter_mut().map(|link| &mut link.consent);
        links.chain(self.snapshots.iter_mut().map(|one| &mut one.consent))
    }

    /// Devices that were apart may leave visitors with less than either has meant, but never with more.
    pub(super) fn allow_less(&mut self) {
        self.consents().for_each(Consent::allow_less);
    }

    /// Ends the consent of links to the captions that an undo has replaced since the albums were as in `before`.
    pub(super) fn note_undone_captions(&mut self, before: &BTreeMap<&str, Members>) {
        let now = self.all_members();
        let in_cloud = self.snapshots.iter_mut().filter(|one| one.is_in_cloud());
        let links = self.links.iter_mut().map(|link| &mut link.consent);
        for consent in links.chain(in_cloud.map(|one| &mut one.consent)) {
            consent.follow_undo(&before[consent.album], &now[consent.album]);
        }
    }

    pub(super) fn all_members(&self) -> BTreeMap<&'static str, Members> {
        BTreeMap::from(super::ALBUMS.map(|album| (album, self.members(album))))
    }

    /// Ends each consent to what the family no longer has in that album.
    pub(super) fn note_taken_away(&mut self) {
        let waiting = self.waiting_for_recognition();
        let albums = self.all_members();
        for link in &mut self.links {
            let members = &albums[link.consent.album];
            link.consent.follow(members, &waiting, false);
        }
        for snapshot in &mut self.snapshots {
            let (members, is_fixed) = (&albums[snapshot.consent.album], snapshot.is_in_cloud());
            snapshot.consent.follow(members, &waiting, is_fixed);
            if !is_fixed {
                snapshot.consent.follow_captions(members);
            }
        }
    }

    /// Panics unless an audience gets all that is due, and nothing without consent.
    pub(super) fn compare(&self, who: &str, consent: &Consent, got: &Got) {
        for number in &got.pictures {
            let picture = &self.pictures[*number];
            let place = picture.place;
            assert!(
                place == Visibility::Shown,
                "{who} shows picture {number}, which is {place:?}"
            );
            assert!(
                picture.files().any(|id| consent.photos.contains_key(id)),
                "{who} shows picture {number}, and nobody has agreed"
            );
        }
        for (id, caption) in &got.listed {
            let number = self.picture_of(id);
            let Some(agreed) = consent.photos.get(id) else {
                panic!("{who} shows a file of picture {number} to which nobody has agreed");
            };
            assert!(
                caption.is_empty() || agreed.captions.contains(caption),
                "{who} has the caption {caption:?} for picture {number}, and nobody has agreed"
            );
        }
        let sent = String::from_utf8_lossy(&got.bytes);
        for private in self.texts.iter().filter(|one| sent.contains(*one)) {
            let mut listed = got.listed.iter();
            assert!(
                listed.any(|(id, caption)| {
                    caption == private || consent.photos[id].details.contains(private)
                }),
                "{who} sends {private:?}, and nobody has agreed"
            );
        }
        for (id, agreed) in consent.photos.iter().filter(|(_, one)| one.due.is_some()) {
            let (number, shown) = (self.picture_of(id), got.listed.get(id));
            assert!(
                shown == agreed.due.as_ref(),
                "a person has shared picture {number} with {:?}, and {who} has {shown:?}",
                agreed.due
            );
        }
    }
}
