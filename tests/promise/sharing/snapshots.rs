//! Links in the cloud, and TVs. Both show an album as it was when a person chose it.

use harness::link_visitor::{LinkVisitor, upload_link};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::SharingFamily;
use super::consent::{Consent, Got};
use crate::folders::one_of;
use crate::world::text;

/// What a person has shown to others, and how those get it.
pub(super) struct Snapshot {
    /// The route that ends it.
    route: String,
    audience: Audience,
    /// It never grows.
    pub(super) consent: Consent,
}

enum Audience {
    /// A visitor, and the id of the file at each position of the link's list.
    Cloud(Box<LinkVisitor>, Vec<String>),
    /// The cookie of a TV.
    Tv(String),
}

impl Snapshot {
    pub(super) fn is_in_cloud(&self) -> bool {
        matches!(self.audience, Audience::Cloud(..))
    }
}

/// The name and the caption of a photo in a cloud. They are the first line of its files.
fn details_in(files: &[u8]) -> Option<Value> {
    serde_json::from_slice(files.split(|byte| *byte == b'\n').next()?).ok()
}

impl SharingFamily {
    /// Gives the PC the cloud's key, and names the bucket.
    pub(super) fn use_cloud(&self) {
        let _ = self
            .send("POST", "backup/prepare", &self.cloud.location())
            .is(200);
        self.home.json(["links", "bucket", self.cloud.url()]);
    }

    pub(super) fn link_in_cloud(&mut self, album: &'static str) -> Option<String> {
        let consent = self.consent_to(album);
        let upload = upload_link(&self.home.at_socket(), &json!({ "album": album })).ok()?;
        let visitor = LinkVisitor::open(upload["url"].as_str()?).expect("a link that opens");
        // The name of each copy ends with the beginning of its photo's id.
        let id_in = |files: &Vec<u8>| {
            let name = text(&details_in(files).unwrap()["name"]);
            let mut ids = self.pictures.iter().flat_map(super::Picture::files);
            let id = ids.find(|id| name.contains(&format!("{}.", &id[..8])));
            id.expect("a picture of the family").clone()
        };
        let ids = visitor.photos().iter().map(id_in).collect();
        self.snapshots.push(Snapshot {
            route: format!("links/{}", text(&upload["id"])),
            audience: Audience::Cloud(Box::new(visitor), ids),
            consent,
        });
        Some(format!("a person makes a link to {album} in the cloud"))
    }

    pub(super) fn play_on_tv(&mut self, album: &'static str) -> Option<String> {
        let consent = self.consent_to(album);
        let waiting = self
            .node()
            .stranger()
            .ask("POST", "/api/v1/tv", &[], b"")
            .is(200);
        let cookie = waiting.header("set-cookie").split(';').next()?.to_owned();
        let show = self.send(
            "POST",
            "tv-shows",
            &json!({ "code": waiting.json()["code"], "album": album }),
        );
        self.snapshots.push(Snapshot {
            route: format!("tv-shows/{}", show.json()["id"].as_str()?),
            audience: Audience::Tv(cookie),
            consent,
        });
        Some(format!("a person plays {album} on a TV"))
    }

    pub(super) fn end_snapshot(&mut self, prng: &mut Prng) -> Option<String> {
        let at = one_of(prng, 0..self.snapshots.len())?;
        self.send("DELETE", &self.snapshots[at].route, &json!({}));
        self.snapshots[at].consent.end();
        Some(format!("a person ends {}", self.snapshots[at].route))
    }

    /// A TV plays only as long as its PC is on.
    pub(super) fn end_tv_shows(&mut self) {
        let shows = self.snapshots.iter_mut().filter(|one| !one.is_in_cloud());
        shows.for_each(|show| show.consent.end());
    }

    fn got_from_cloud(&self, visitor: &LinkVisitor, ids: &[String]) -> Got {
        let mut got = Got::default();
        for (id, files) in ids.iter().zip(visitor.photos()) {
            if !files.is_empty() {
                let details = details_in(&files).unwrap_or_default();
                got.listed.insert(id.clone(), text(&details["caption"]));
                got.pictures.insert(self.picture_of(id));
                got.bytes.extend(files);
            }
        }
        got
    }

    /// A TV tries every id that the family has ever had.
    fn got_by_tv(&self, cookie: &str) -> Got {
        let tv = self.node().stranger();
        let get = |path: &str| tv.ask("GET", path, &[("cookie", cookie)], b"");
        let mut got = self.got_in(get("/api/v1/tv"));
        for (number, picture) in self.pictures.iter().enumerate() {
            for id in picture.files() {
                let answer = get(&format!("/api/v1/tv/photos/{id}"));
                got.pictures
                    .extend((answer.status == 200).then_some(number));
                got.bytes.extend(answer.body);
            }
        }
        got
    }

    /// Checks only the links in a cloud that the PC lists.
    pub(super) fn check_known_snapshots(&mut self) {
        let listed = self.home.ask_node("/api/v1/links").to_string();
        let is_unknown =
            |one: &mut Snapshot| !listed.contains(one.route.trim_start_matches("links/"));
        let unknown = Vec::from_iter(self.snapshots.extract_if(.., is_unknown));
        self.check_snapshots();
        self.snapshots.extend(unknown);
    }

    pub(super) fn check_snapshots(&mut self) {
        let waiting = self.waiting_for_recognition();
        for at in 0..self.snapshots.len() {
            let Snapshot {
                audience, consent, ..
            } = &self.snapshots[at];
            let (who, got) = match audience {
                Audience::Cloud(visitor, ids) => ("a cloud", self.got_from_cloud(visitor, ids)),
                Audience::Tv(cookie) => ("a TV", self.got_by_tv(cookie)),
            };
            self.compare(&format!("{who} with {}", consent.album), consent, &got);
            self.snapshots[at].consent.narrow_to(&got, &waiting);
        }
    }
}
