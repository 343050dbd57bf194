//! Downloads what visitors and tokens can get, and compares it with what the family has agreed to.

use std::collections::BTreeSet;

use harness::http::{Answer, Client};
use harness::library::Node;
use serde_json::{Value, json};

use super::{Link, SharingFamily, Visibility, name_of};
use crate::world::{is_good, stored, text};

/// Somebody who has opened a link.
pub(super) struct Visitor {
    client: Client,
    cookie: String,
    link: String,
}

impl Visitor {
    /// `None` if the link does not work.
    pub(super) fn of(node: &Node, secret: &str) -> Option<Self> {
        let opened = node
            .stranger()
            .send("POST", "/api/v1/visits", &json!({ "secret": secret }));
        (opened.status == 200).then(|| Self {
            client: node.stranger(),
            cookie: opened
                .header("set-cookie")
                .split(';')
                .next()
                .unwrap()
                .to_owned(),
            link: text(&opened.json()["link"]["id"]),
        })
    }

    pub(super) fn ask(&self, method: &str, path: &str, body: &[u8]) -> Answer {
        let path = format!("/api/v1/visits/{}/{path}", self.link);
        self.client
            .ask(method, &path, &[("cookie", &self.cookie)], body)
    }

    fn download(&self, id: &str, version: &str) -> Answer {
        self.ask("GET", &format!("photos/{id}?version={version}"), b"")
    }

    /// The album's page, and the ids of its photos.
    fn list(&self) -> (Vec<u8>, Vec<String>) {
        let page = self.ask("GET", "photos", b"").is(200);
        let ids = ids_in(&page.json());
        (page.body, ids)
    }
}

impl Link {
    pub(super) fn open(&self, node: &Node) -> Option<Visitor> {
        Visitor::of(node, &self.secret)
    }
}

impl SharingFamily {
    /// Whether a link shows the photo that has the file in a picture's folder.
    pub(super) fn shows_file_of(&self, link: &Link, picture: usize) -> bool {
        let listed = link
            .open(self.node())
            .map(|visitor| visitor.list().1)
            .unwrap_or_default();
        self.pictures[picture]
            .versions
            .iter()
            .any(|id| listed.contains(id))
    }

    /// A person's consent ends when a link stops showing a picture.
    pub(super) fn check_links(&mut self) {
        for at in 0..self.links.len() {
            let link = &self.links[at];
            let (mut seen, mut with_file) = (BTreeSet::new(), BTreeSet::new());
            if let Some(visitor) = link.open(self.node()) {
                let (mut got, listed) = visitor.list();
                got.extend(visitor.ask("GET", "download", b"").body);
                for (number, picture) in self.pictures.iter().enumerate() {
                    for id in picture.files() {
                        if listed.contains(id) || visitor.download(id, "small").status == 200 {
                            seen.insert(number);
                            got.extend(visitor.download(id, "download").is(200).body);
                        }
                    }
                    with_file.extend(
                        picture
                            .versions
                            .iter()
                            .any(|id| listed.contains(id))
                            .then_some(number),
                    );
                }
                self.check_link(link, &seen, &String::from_utf8_lossy(&got));
            }
            self.links[at].agreed = seen;
            self.links[at]
                .private
                .retain(|picture, _| with_file.contains(picture));
        }
    }

    fn check_link(&self, link: &Link, seen: &BTreeSet<usize>, got: &str) {
        let album = link.album;
        for number in seen {
            let place = self.pictures[*number].place;
            assert!(
                place == Visibility::Shown,
                "the link to {album} shows picture {number}, which is {place:?}"
            );
            assert!(
                link.agreed.contains(number),
                "the link to {album} shows picture {number}, and nobody has agreed"
            );
        }
        for private in link.private.values().flatten() {
            assert!(
                !got.contains(private),
                "the link to {album} sends {private:?}, and nobody has agreed"
            );
        }
    }

    /// A token that may read gets nothing of a hidden picture, and no details of a purged one.
    pub(super) fn check_tokens(&self) {
        let client = self.with_token("read");
        let found = |query: &str| {
            ids_in(
                &client
                    .get(&format!("/api/v1/search?limit=500&q={query}"))
                    .is(200)
                    .json(),
            )
        };
        let (shown, trashed) = (found(""), found("is:trashed"));
        for (number, picture) in self.pictures.iter().enumerate() {
            let place = picture.place;
            for id in picture.files().filter(|_| place != Visibility::Shown) {
                let is_listed =
                    shown.contains(id) || place != Visibility::Trashed && trashed.contains(id);
                assert!(
                    !is_listed,
                    "a token finds picture {number}, which is {place:?}"
                );
                if place == Visibility::Trashed {
                    continue;
                }
                // A purge deletes the files when a majority has decided it.
                let is_decided = self
                    .record(id)
                    .is_some_and(|record| record["state"] == "committed");
                for part in ["", "/history", "/sidecar", "/original", "/thumbnail"] {
                    let answer = client.get(&format!("/api/v1/photos/{id}{part}"));
                    let is_picture = answer.status == 200
                        && (place == Visibility::Hidden || is_decided)
                        && matches!(part, "/original" | "/thumbnail");
                    let has_details =
                        String::from_utf8_lossy(&answer.body).contains(&name_of(number));
                    assert!(
                        !is_picture && !has_details,
                        "a token gets {part:?} of picture {number}, which is {place:?}"
                    );
                }
            }
        }
    }

    /// Only the family destroys a picture.
    pub(super) fn check_originals(&self) {
        for (number, picture) in self.pictures.iter().enumerate() {
            let is_kept = picture.files().any(|id| {
                is_good(&self.home.blob(id), id)
                    || stored(&self.backup, id)
                        .iter()
                        .any(|path| is_good(path, id))
            });
            assert!(
                is_kept || picture.is_purged,
                "nobody of the family has purged picture {number}, and it is gone"
            );
        }
    }
}

fn ids_in(page: &Value) -> Vec<String> {
    page["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(|photo| text(&photo["id"]))
        .collect()
}
