//! Downloads what visitors and tokens can get, and compares it with what the family has agreed to.

use harness::http::{Answer, Client};
use harness::library::Node;
use serde_json::{Value, json};

use super::consent::Got;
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
}

impl Link {
    pub(super) fn open(&self, node: &Node) -> Option<Visitor> {
        Visitor::of(node, &self.secret)
    }
}

impl SharingFamily {
    /// A visitor tries every id that the family has ever had.
    fn got_by(&self, visitor: &Visitor) -> Got {
        let mut got = self.got_in(visitor.ask("GET", "photos", b"").is(200));
        got.bytes.extend(visitor.ask("GET", "download", b"").body);
        for (number, picture) in self.pictures.iter().enumerate() {
            for id in picture.files() {
                let small = visitor.download(id, "small");
                if got.listed.contains_key(id) || small.status == 200 {
                    got.pictures.insert(number);
                    got.bytes.extend(small.body);
                    got.bytes
                        .extend(visitor.download(id, "download").is(200).body);
                }
            }
        }
        got
    }

    /// What a visitor or a TV learns from the list of its photos.
    pub(super) fn got_in(&self, page: Answer) -> Got {
        let mut got = Got::default();
        for photo in page.json()["photos"].as_array().into_iter().flatten() {
            let id = text(&photo["id"]);
            got.pictures.insert(self.picture_of(&id));
            got.listed.insert(id, text(&photo["caption"]));
        }
        got.bytes = page.body;
        got
    }

    pub(super) fn check_links(&mut self) {
        let waiting = self.waiting_for_recognition();
        for at in 0..self.links.len() {
            let link = &self.links[at];
            let visitor = link.open(self.node());
            let got = visitor.map(|one| self.got_by(&one)).unwrap_or_default();
            let who = format!("the link to {}", link.consent.album);
            self.compare(&who, &link.consent, &got);
            self.links[at].consent.narrow_to(&got, &waiting);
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
                is_kept || picture.is_purged || picture.is_given_up,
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
