//! What other programs, phones and guests do. Nobody of the family agrees to anything here.

use std::fs;

use harness::library::ran;
use harness::pictures::put;
use harness::prng::Prng;
use serde_json::json;

use super::{SharingFamily, Visibility, caption, file, name, position, wait};
use crate::folders::one_of;
use crate::world::sha256;

impl SharingFamily {
    /// Another program writes into the file of a picture, and a script imports its folder.
    pub(super) fn change_file(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        self.expect_no_other_photo(picture)?;
        let (private, latitude) = (self.new_text("Private"), self.new_latitude());
        let stars = caption(&private) + "<xmp:Rating>5</xmp:Rating>";
        let written = [
            ("a caption", caption(&private)),
            ("a title", format!("<dc:title>{private}</dc:title>")),
            ("a position", position(latitude)),
            ("a name", name(&private)),
            ("five stars and a caption", stars),
        ];
        let (what, properties) = one_of(prng, written)?;
        self.write_file(picture, &properties);
        ran(self.home.command(["import"]).arg(self.path_of(picture))).succeeded();
        self.look_at_library();
        Some(format!(
            "another program writes {what} into the file of picture {picture}"
        ))
    }

    /// A Google Takeout happens to have an album with the name of the shared one. It has a new picture and a known one.
    /// Nobody names an album, so even `--yes` agrees to nothing.
    pub(super) fn import_takeout(&mut self, known: usize, prng: &mut Prng) -> Option<String> {
        self.expect_no_other_photo(known)?;
        let new = self.new_picture();
        let takeout = self.home.folder(&format!("Download {new}/Takeout"));
        let album = takeout.join("Google Photos/Lake");
        put(&album.join("metadata.json"), br#"{ "title": "Lake" }"#);
        for picture in [new, known] {
            let name = format!("{}.png", super::name_of(picture));
            fs::copy(self.path_of(picture), album.join(&name)).unwrap();
            let details = json!({
                "title": name,
                "description": self.new_text("Described"),
                "photoTakenTime": { "timestamp": "1454313600" },
            });
            put(&album.join(name + ".json"), details.to_string().as_bytes());
        }
        let yes = (prng.below(2) == 0).then_some("--yes");
        ran(self.home.command(["import"]).args(yes).arg(takeout)).succeeded();
        self.look_at_library();
        assert!(
            self.member("Lake", &self.pictures[new].versions[0])
                .is_some(),
            "the album of the Takeout is not imported"
        );
        Some(format!(
            "a Takeout has the pictures {new} and {known} in its album Lake"
        ))
    }

    /// The same picture arrives in a file with other metadata.
    pub(super) fn send_copy(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let name = format!("copy{}.png", self.number());
        let text = self.new_text("Copy");
        let bytes = file(&self.pictures[picture].pixels, &caption(&text));
        let sender = one_of(
            prng,
            ["a phone", "a program", "a guest", "the watched folder"],
        )?;
        let is_new = self.pictures[picture].is_import_undone;
        match sender {
            "a phone" => drop(
                self.with_token("phone")
                    .ask("PUT", &format!("/dav/Inbox/{name}"), &[], &bytes)
                    .is(201),
            ),
            "a program" => drop(
                self.with_token("add")
                    .ask("POST", &format!("/api/v1/files?name={name}"), &[], &bytes)
                    .is(201),
            ),
            "a guest" => {
                let link = &self.links[one_of(prng, 0..self.links.len())?];
                let album = link.consent.album;
                let _ = link
                    .open(self.node())?
                    .ask("POST", &format!("files?name={name}"), &bytes)
                    .is(204);
                // Allowing uploads agrees to what guests bring, but not to what the family has put away.
                let is_welcome = self.pictures[picture].place == Visibility::Shown || is_new;
                if let Some(record) = self.member(album, &sha256(&bytes)).filter(|_| is_welcome) {
                    self.links_to(album)
                        .for_each(|link| link.consent.agree_if_new(&record));
                }
            }
            _ => {
                put(&self.home.folder("Watched").join(&name), &bytes);
                wait();
            }
        }
        self.pictures[picture].copies.push(sha256(&bytes));
        if is_new {
            self.look_at_library();
        }
        Some(format!("{sender} brings a copy of picture {picture}"))
    }
}
