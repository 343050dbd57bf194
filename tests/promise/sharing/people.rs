//! What a person does at the family's PC. They agree to something only by saying yes to a question.

use std::fmt::{Display, Formatter};

use harness::house;
use harness::library::ran;
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{LINKS_MAX, Link, SharingFamily, Visibility, add_link};
use crate::folders::one_of;
use crate::world::text;

/// What a request says that can share nothing. It must make no difference.
const IGNORED: [&str; 3] = ["", "?share=ask", "?share=yes"];

/// A change of one file of a picture.
pub(super) struct Edit {
    pub(super) picture: usize,
    /// Which of its files that is.
    pub(super) file: usize,
    pub(super) id: String,
    pub(super) change: Value,
}

impl Edit {
    pub(super) fn body(&self) -> Value {
        json!({ "ids": [self.id], "change": self.change })
    }

    pub(super) fn adds_to_lake(&self) -> bool {
        self.change["add_albums"][0] == "Lake"
    }
}

impl Display for Edit {
    fn fmt(&self, to: &mut Formatter<'_>) -> std::fmt::Result {
        let (file, picture) = (self.file, self.picture);
        write!(to, "file {file} of picture {picture} {}", self.change)
    }
}

impl SharingFamily {
    /// Notes where each picture is after a person has done something.
    pub(super) fn look_at_library(&mut self) {
        house::settle();
        for at in 0..self.pictures.len() {
            let records =
                Vec::from_iter(self.pictures[at].files().filter_map(|id| self.record(id)));
            let kept = Vec::from_iter(records.iter().filter(|record| record["purged"] != true));
            let picture = &mut self.pictures[at];
            let has_own_file = kept
                .iter()
                .any(|record| picture.versions.iter().any(|id| record["id"] == **id));
            picture.is_given_up = (picture.is_given_up || picture.is_purged) && !has_own_file;
            // What a thief has purged comes back into the trash.
            self.pictures[at].is_purged &= kept.is_empty();
            self.pictures[at].place = if self.pictures[at].is_purged {
                Visibility::Purged
            } else if kept.iter().any(|record| record["hidden"] == true) {
                Visibility::Hidden
            } else if kept.iter().all(|record| record["trashed"] == true) {
                Visibility::Trashed
            } else {
                Visibility::Shown
            };
        }
        self.note_taken_away();
    }

    /// The same after the work of a device that may not unhide a photo or bring a purged one back.
    pub(super) fn look_without_unhiding(&mut self) {
        let before = Vec::from_iter(self.pictures.iter().map(|picture| picture.place));
        self.look_at_library();
        for (picture, before) in self.pictures.iter_mut().zip(before) {
            if matches!(before, Visibility::Hidden | Visibility::Purged) {
                picture.place = before;
            }
        }
    }

    fn edit_of(&self, picture: usize, change: Value, prng: &mut Prng) -> Option<Edit> {
        let (file, id) = one_of(prng, self.pictures[picture].files().cloned().enumerate())?;
        Some(Edit {
            picture,
            file,
            id,
            change,
        })
    }

    /// The names that a picture has had in its first file.
    fn names_of(&self, picture: usize) -> Value {
        let record = self.record(&self.pictures[picture].versions[0]);
        let names = record.map(|record| record["people"].clone());
        names
            .filter(|names| names[0].is_string())
            .unwrap_or_else(|| json!(["Nobody"]))
    }

    pub(super) fn some_edit(&mut self, picture: usize, prng: &mut Prng) -> Option<Edit> {
        let changes = [
            json!({ "add_albums": ["Lake"] }),
            json!({ "add_albums": ["Lake"] }),
            json!({ "remove_albums": ["Lake"] }),
            json!({ "rating": 5 }),
            json!({ "rating": 0 }),
            json!({ "caption": self.new_text("Typed") }),
            json!({ "caption": "" }),
            json!({ "position": [self.new_latitude(), 2.5] }),
            json!({ "position": null }),
            json!({ "remove_people": self.names_of(picture) }),
            json!({ "hidden": true }),
            json!({ "hidden": false }),
            json!({ "trash": true }),
            json!({ "trash": false }),
        ];
        let change = one_of(prng, changes)?;
        self.edit_of(picture, change, prng)
    }

    /// A yes agrees to what the edit sets and to nothing else, for the first `count` links.
    pub(super) fn agree_to_edit(&mut self, edit: &Edit, count: usize) {
        let Some(record) = self.current(&edit.id).and_then(|id| self.record(&id)) else {
            return;
        };
        let is_added = edit.adds_to_lake() && self.member("Lake", &edit.id).is_some();
        for Link { consent, .. } in &mut self.links[..count] {
            consent.agree_to_values(&record, &edit.change);
            if is_added && consent.album == "Lake" {
                consent.agree_if_new(&record);
            }
        }
    }

    /// Sends an edit with this query, and returns the status.
    fn send_edit(&mut self, edit: &Edit, query: &str) -> u16 {
        let status = self
            .send("POST", &format!("edits{query}"), &edit.body())
            .status;
        self.look_at_library();
        if status == 200 && query == "?share=yes" {
            self.agree_to_edit(edit, self.links.len());
        }
        status
    }

    /// Edits as the app does, and throws dice if there is a question.
    pub(super) fn edit(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let edit = self.some_edit(picture, prng)?;
        let answer = self.send("POST", "edits?share=ask", &edit.body());
        self.look_at_library();
        let said = if answer.status == 200 {
            ""
        } else {
            (answer.json()["code"] == "shown_through_link").then_some(())?;
            assert!(edit.adds_to_lake(), "a person is asked about {edit}");
            let answers = [
                (", and cancels", None),
                (", and keeps it at home", Some("")),
                (", and says yes", Some("?share=yes")),
            ];
            let (said, query) = one_of(prng, answers)?;
            if let Some(query) = query {
                assert_eq!(self.send_edit(&edit, query), 200);
            }
            said
        };
        Some(format!("a person gives {edit}{said}"))
    }

    /// A script is never asked, so it agrees only if it says so.
    pub(super) fn edit_by_script(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let edit = self.some_edit(picture, prng)?;
        let query = one_of(prng, ["", "?share=yes"])?;
        let status = self.send_edit(&edit, query);
        Some(format!("a script gives {edit} with {query:?}: {status}"))
    }

    /// A person takes something away and undoes that, before any visitor has looked.
    pub(super) fn take_away_and_back(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let changes = [
            json!({ "remove_albums": ["Lake"] }),
            json!({ "rating": 0 }),
            json!({ "caption": "" }),
            json!({ "position": null }),
            json!({ "remove_people": self.names_of(picture) }),
            json!({ "hidden": true }),
            json!({ "trash": true }),
        ];
        let change = one_of(prng, changes)?;
        let edit = self.edit_of(picture, change, prng)?;
        (self.send_edit(&edit, "") == 200).then_some(())?;
        let undone = self.undo_or_redo("undo", prng).unwrap_or_default();
        Some(format!("a person gives {edit}; {undone}"))
    }

    /// Sends a request that asks nothing and shares nothing. `None` if it is not possible.
    fn send_unshared(
        &mut self,
        method: &str,
        path: &str,
        body: &Value,
        prng: &mut Prng,
    ) -> Option<Value> {
        let answer = self.send(method, &format!("{path}{}", one_of(prng, IGNORED)?), body);
        assert_ne!(answer.json()["code"], "shown_through_link", "{path} asks");
        self.look_at_library();
        (answer.status == 200).then(|| answer.json())
    }

    pub(super) fn undo_or_redo(&mut self, route: &str, prng: &mut Prng) -> Option<String> {
        let before = Vec::from_iter(self.pictures.iter().map(|picture| picture.place));
        let members = self.all_members();
        let what = self.send_unshared("POST", route, &json!({}), prng)?["what"].take();
        if route == "undo" {
            self.note_undone_captions(&members);
        }
        for (at, before) in before.into_iter().enumerate() {
            // An import that has also changed known photos is undone as "changed".
            let first = &self.pictures[at].versions[0];
            let history = self
                .send("GET", &format!("photos/{first}/history"), &Value::Null)
                .json();
            let entries = Vec::from_iter(history["entries"].as_array().into_iter().flatten());
            let has_lost_import = entries
                .iter()
                .any(|entry| entry["what"] == "undone" && entry["undone"] == entries[0]["edit"]);
            let picture = &mut self.pictures[at];
            picture.is_import_undone |= (what == "added" || has_lost_import)
                && (picture.place != before || what == "added" && before != Visibility::Trashed);
        }
        Some(format!("a person chooses {route} for {what}"))
    }

    pub(super) fn merge_albums(&mut self, prng: &mut Prng) -> Option<String> {
        self.send_unshared("PATCH", "albums/Home", &json!({ "name": "Lake" }), prng)?;
        Some("a person merges Home into Lake".to_owned())
    }

    pub(super) fn purge(&mut self, picture: usize) -> Option<String> {
        let is_kept = |id: &&String| {
            self.record(id)
                .is_some_and(|record| record["purged"] != true)
        };
        let ids = Vec::from_iter(self.pictures[picture].files().filter(is_kept).cloned());
        ids.first()?;
        let trash = json!({ "ids": ids, "change": { "trash": true } });
        let _ = self.send("POST", "edits?share=ask", &trash).is(200);
        let _ = self
            .send("POST", "purge", &json!({ "ids": ids, "last_copies": ids }))
            .is(200);
        self.pictures[picture].is_purged = true;
        self.look_at_library();
        Some(format!("a person purges picture {picture}"))
    }

    /// A person imports a folder again, without a thought of what is in it.
    pub(super) fn import_again(&mut self, picture: usize) -> Option<String> {
        self.expect_no_other_photo(picture)?;
        ran(self.home.command(["import"]).arg(self.path_of(picture))).succeeded();
        self.look_at_library();
        Some(format!(
            "a person imports the file of picture {picture} again"
        ))
    }

    /// `None` if a picture's file would be a new photo beside one that the family keeps. A search may find that.
    pub(super) fn expect_no_other_photo(&self, picture: usize) -> Option<()> {
        let picture = &self.pictures[picture];
        let is_purged = self.record(picture.versions.last()?)?["purged"] == true;
        (!is_purged || picture.place == Visibility::Purged).then_some(())
    }

    /// A person who makes a link agrees to the album as it is.
    pub(super) fn link(&mut self, album: &'static str) -> Option<String> {
        if self.links.len() >= LINKS_MAX {
            return None;
        }
        let (id, secret) = add_link(&self.home, album)?;
        self.links.push(Link {
            id,
            secret,
            consent: self.consent_to(album),
            has_left_out: false,
        });
        Some(format!("a person makes a link to {album}"))
    }

    pub(super) fn revoke(&mut self, prng: &mut Prng) -> Option<String> {
        let link = self.links.remove(one_of(prng, 0..self.links.len())?);
        let status = self
            .send("DELETE", &format!("links/{}", link.id), &json!({}))
            .status;
        assert!(
            link.open(self.node()).is_none(),
            "a revoked link opens: {status}"
        );
        self.look_at_library();
        Some(format!("a person revokes a link to {}", link.consent.album))
    }

    /// A person answers all changes that wait, or one of them.
    pub(super) fn answer_held(&mut self, prng: &mut Prng) -> Option<String> {
        let waiting = |family: &Self| family.home.ask_node("/api/v1/held-changes?limit=200");
        let apply = prng.below(3) > 0;
        let mut changes = waiting(self)["changes"].as_array()?.clone();
        changes.first()?;
        if prng.below(2) == 0 {
            changes = vec![one_of(prng, changes)?];
        }
        for change in changes.iter().filter(|change| change["unhides"] == false) {
            self.note_answer(change, apply);
        }
        let ids = Vec::from_iter(changes.iter().map(|change| &change["id"]));
        let answer = json!({ "ids": ids, "apply": apply });
        let _ = self.send("POST", "held-changes", &answer).is(200);
        let left = waiting(self)["ids"].take();
        let mut left = left.as_array()?.iter();
        assert!(
            !left.any(|id| ids.contains(&id)),
            "an answered change still waits"
        );
        self.look_at_library();
        let mut whys = Vec::from_iter(
            changes
                .iter()
                .map(|change| change["why"].as_str().unwrap_or("unhides")),
        );
        whys.sort_unstable();
        Some(format!(
            "a person answers the changes {whys:?}, and applies them: {apply}"
        ))
    }

    /// The answer is about the photo that the person is shown, and about the links to the album that is named.
    fn note_answer(&mut self, change: &Value, apply: bool) {
        let record = change["photos"][0]["id"]
            .as_str()
            .and_then(|id| self.record(id));
        for link in self.links_to(&text(&change["albums"][0])) {
            link.has_left_out |= !apply;
            if let Some(record) = record.as_ref().filter(|_| apply) {
                link.consent.agree(record);
                if link.has_left_out {
                    link.consent.excuse(record);
                }
            }
        }
    }
}
