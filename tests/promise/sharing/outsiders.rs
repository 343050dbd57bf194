//! What other programs, phones and guests do. Nobody of the family agrees to anything here.

use harness::library::ran;
use harness::pictures::put;
use harness::prng::Prng;

use super::{SharingFamily, Visibility, caption, file, wait};
use crate::folders::one_of;
use crate::world::sha256;

impl SharingFamily {
    /// Another program writes into the file of a picture, and a script imports its folder.
    pub(super) fn change_file(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        self.expect_no_other_photo(picture)?;
        let number = self.number();
        let (private, latitude) = (
            format!("Private {number}."),
            format!("48,{}.{number}N", number % 60),
        );
        let position = format!(
            "<exif:GPSLatitude>{latitude}</exif:GPSLatitude><exif:GPSLongitude>2,17.5E</exif:GPSLongitude>"
        );
        let name = format!(
            "<iptc:PersonInImage><rdf:Bag><rdf:li>{private}</rdf:li></rdf:Bag></iptc:PersonInImage>"
        );
        let (what, properties, text) = one_of(
            prng,
            [
                ("a caption", caption(&private), &private),
                (
                    "a title",
                    format!("<dc:title>{private}</dc:title>"),
                    &private,
                ),
                ("a position", position, &latitude),
                ("a name", name, &private),
                (
                    "five stars and a caption",
                    caption(&private) + "<xmp:Rating>5</xmp:Rating>",
                    &private,
                ),
            ],
        )?;
        for at in 0..self.links.len() {
            if self.shows_file_of(&self.links[at], picture) {
                self.links[at]
                    .private
                    .entry(picture)
                    .or_default()
                    .push(text.clone());
            }
        }
        self.write_file(picture, &properties);
        ran(self.home.command(["import"]).arg(self.path_of(picture))).succeeded();
        self.look_at_library();
        Some(format!(
            "another program writes {what} into the file of picture {picture}"
        ))
    }

    /// The same picture arrives in a file with other metadata.
    pub(super) fn send_copy(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let name = format!("copy{}.png", self.number());
        let bytes = file(&self.pictures[picture].pixels, &caption(&name));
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
                let album = link.album;
                let _ = link
                    .open(self.node())?
                    .ask("POST", &format!("files?name={name}"), &bytes)
                    .is(204);
                // Allowing uploads agrees to what guests bring, but not to what the family has put away.
                if self.pictures[picture].place == Visibility::Shown || is_new {
                    for link in self.links.iter_mut().filter(|link| link.album == album) {
                        link.agreed.insert(picture);
                    }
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
