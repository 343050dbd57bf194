//! What a person does at the family's PC. They agree to something only by saying yes to a question.

use std::collections::{BTreeMap, BTreeSet};

use harness::house;
use harness::http::Answer;
use harness::library::ran;
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{Link, SharingFamily, Visibility, add_link};
use crate::folders::one_of;

impl SharingFamily {
    /// Sends a change as the app does, and tosses a coin if there is a question. `None` if it is not possible.
    fn ask(
        &mut self,
        method: &str,
        path: &str,
        body: &Value,
        prng: &mut Prng,
    ) -> Option<(Answer, &'static str)> {
        let answer = self.send(method, &format!("{path}?share=ask"), body);
        if answer.status == 200 {
            self.look_at_library();
            return Some((answer, ""));
        }
        if answer.json()["code"] != "shown_through_link" {
            return None;
        }
        if prng.below(2) == 0 {
            return Some((answer, ", and says no"));
        }
        let answer = self
            .send(method, &format!("{path}?share=yes"), body)
            .is(200);
        self.agree_to_pictures();
        Some((answer, ", and says yes"))
    }

    fn agree_to_pictures(&mut self) {
        self.look_at_library();
        for link in &mut self.links {
            link.agreed.extend(0..self.pictures.len());
        }
    }

    /// Notes where each picture is after a person has done something.
    pub(super) fn look_at_library(&mut self) {
        house::settle();
        for at in 0..self.pictures.len() {
            let records =
                Vec::from_iter(self.pictures[at].files().filter_map(|id| self.record(id)));
            let kept = Vec::from_iter(records.iter().filter(|record| record["purged"] != true));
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
    }

    /// A request that changes one file of a picture, and how to tell of it.
    fn some_edit(&mut self, picture: usize, prng: &mut Prng) -> Option<(Value, String)> {
        let typed = format!("Typed {}", self.number());
        let changes = [
            json!({ "add_albums": ["Lake"] }),
            json!({ "remove_albums": ["Lake"] }),
            json!({ "rating": 5 }),
            json!({ "rating": 0 }),
            json!({ "caption": typed }),
            json!({ "hidden": true }),
            json!({ "hidden": false }),
            json!({ "trash": true }),
            json!({ "trash": false }),
        ];
        let change = one_of(prng, changes)?;
        let (file, id) = one_of(prng, self.pictures[picture].files().enumerate())?;
        let told = format!("a person gives file {file} of picture {picture} {change}");
        Some((json!({ "ids": [id], "change": change }), told))
    }

    pub(super) fn edit(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let (body, told) = self.some_edit(picture, prng)?;
        Some(told + self.ask("POST", "edits", &body, prng)?.1)
    }

    /// A program that was written for a released version is not asked about a photo that the family shows anyway.
    pub(super) fn edit_as_released(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let (body, told) = self.some_edit(picture, prng)?;
        let status = self.send("POST", "edits", &body).status;
        if self.pictures[picture].place == Visibility::Shown {
            for link in &mut self.links {
                link.agreed.insert(picture);
            }
        }
        self.look_at_library();
        Some(format!("{told} without asking: {status}"))
    }

    pub(super) fn undo_or_redo(&mut self, route: &str, prng: &mut Prng) -> Option<String> {
        let before = Vec::from_iter(self.pictures.iter().map(|picture| picture.place));
        let (answer, said) = self.ask("POST", route, &json!({}), prng)?;
        let what = answer.json()["what"].clone();
        for (picture, before) in self.pictures.iter_mut().zip(before) {
            picture.is_import_undone |=
                what == "added" && (picture.place != before || before != Visibility::Trashed);
        }
        Some(format!("a person chooses {route} for {what}{said}"))
    }

    pub(super) fn merge_albums(&mut self, prng: &mut Prng) -> Option<String> {
        let (_, said) = self.ask("PATCH", "albums/Home", &json!({ "name": "Lake" }), prng)?;
        Some(format!("a person merges Home into Lake{said}"))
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

    pub(super) fn make_smart_album(&self) {
        self.home.json(["albums", "add", "Best"]);
        let _ = self
            .send(
                "PATCH",
                "albums/Best/settings",
                &json!({ "search": "rating:5" }),
            )
            .is(200);
    }

    /// A person who makes a link agrees to the album as it is.
    pub(super) fn link(&mut self, album: &'static str) -> Option<String> {
        if self.links.len() >= 3 {
            return None;
        }
        let (id, secret) = add_link(&self.home, album)?;
        self.links.push(Link {
            id,
            album,
            secret,
            agreed: BTreeSet::from_iter(0..self.pictures.len()),
            private: BTreeMap::new(),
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
        Some(format!("a person revokes a link to {}", link.album))
    }

    pub(super) fn answer_held(&mut self, prng: &mut Prng) -> Option<String> {
        let ids = self.home.ask_node("/api/v1/held-changes")["ids"].clone();
        ids.get(0)?;
        let apply = prng.below(2) == 0;
        let _ = self
            .send(
                "POST",
                "held-changes",
                &json!({ "ids": ids, "apply": apply }),
            )
            .is(200);
        assert_eq!(self.home.ask_node("/api/v1/held-changes")["ids"], json!([]));
        if apply {
            self.agree_to_pictures();
            self.links.iter_mut().for_each(|link| link.private.clear());
        }
        Some(format!(
            "a person answers the held changes, and applies them: {apply}"
        ))
    }
}
