//! Links in the cloud, and TVs. Both show an album as it was when a person chose it.

use std::collections::BTreeSet;

use harness::link_visitor::{LinkVisitor, upload_link};
use harness::prng::Prng;
use serde_json::json;

use super::{SharingFamily, Visibility};
use crate::folders::one_of;
use crate::world::text;

/// What a person has shown to others, and how those get it.
pub(super) struct Snapshot {
    /// The route that ends it.
    route: String,
    audience: Audience,
    /// The pictures that the person has seen in the album. None are left once the person has ended it.
    agreed: BTreeSet<usize>,
}

enum Audience {
    /// A visitor, and the picture at each position of the link's list.
    Cloud(Box<LinkVisitor>, Vec<usize>),
    /// The cookie of a TV.
    Tv(String),
}

impl SharingFamily {
    /// Gives the PC the cloud's key, and names the bucket.
    pub(super) fn use_cloud(&self) {
        let _ = self
            .send("POST", "backup/prepare", &self.cloud.location())
            .is(200);
        self.home.json(["links", "bucket", self.cloud.url()]);
    }

    fn picture_of(&self, id: &str) -> usize {
        let has_it = |picture: &super::Picture| picture.files().any(|one| one == id);
        self.pictures
            .iter()
            .position(has_it)
            .expect("a picture of the family")
    }

    /// The pictures that a person sees in an album, in its order.
    fn pictures_in(&self, album: &str) -> Vec<usize> {
        let page = self
            .node()
            .client()
            .get(&format!("/api/v1/albums/{album}/photos"))
            .json();
        let photos = page["photos"].as_array().into_iter().flatten();
        photos
            .map(|photo| self.picture_of(&text(&photo["id"])))
            .collect()
    }

    pub(super) fn link_in_cloud(&mut self, album: &str) -> Option<String> {
        let agreed = self.pictures_in(album).into_iter().collect();
        let upload = upload_link(&self.home.at_socket(), &json!({ "album": album })).ok()?;
        let visitor = LinkVisitor::open(upload["url"].as_str()?).expect("a link that opens");
        // The name of each copy ends with the beginning of its photo's id.
        let picture_in = |files: &Vec<u8>| {
            let details = files.split(|byte| *byte == b'\n').next().unwrap();
            let details = String::from_utf8_lossy(details);
            let is_named = |id: &String| details.contains(&format!("{}.", &id[..8]));
            self.pictures
                .iter()
                .position(|picture| picture.files().any(is_named))
                .expect("a picture of the family")
        };
        let pictures = visitor.photos().iter().map(picture_in).collect();
        self.snapshots.push(Snapshot {
            route: format!("links/{}", text(&upload["id"])),
            audience: Audience::Cloud(Box::new(visitor), pictures),
            agreed,
        });
        Some(format!("a person makes a link to {album} in the cloud"))
    }

    pub(super) fn play_on_tv(&mut self, album: &str) -> Option<String> {
        let agreed = self.pictures_in(album).into_iter().collect();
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
            agreed,
        });
        Some(format!("a person plays {album} on a TV"))
    }

    pub(super) fn end_snapshot(&mut self, prng: &mut Prng) -> Option<String> {
        let at = one_of(prng, 0..self.snapshots.len())?;
        self.send("DELETE", &self.snapshots[at].route, &json!({}));
        self.snapshots[at].agreed.clear();
        Some(format!("a person ends {}", self.snapshots[at].route))
    }

    /// The pictures that an audience gets now. A TV tries every id that the family has ever had.
    fn seen_by(&self, audience: &Audience) -> BTreeSet<usize> {
        match audience {
            Audience::Cloud(visitor, pictures) => {
                let seen = pictures.iter().zip(visitor.sees());
                seen.filter_map(|(picture, is_seen)| is_seen.then_some(*picture))
                    .collect()
            }
            Audience::Tv(cookie) => {
                let get = |path: &str| {
                    self.node()
                        .stranger()
                        .ask("GET", path, &[("cookie", cookie)], b"")
                };
                let list = String::from_utf8_lossy(&get("/api/v1/tv").body).into_owned();
                let is_seen = |id: &String| {
                    list.contains(id) || get(&format!("/api/v1/tv/photos/{id}")).status == 200
                };
                (0..self.pictures.len())
                    .filter(|at| self.pictures[*at].files().any(is_seen))
                    .collect()
            }
        }
    }

    pub(super) fn check_snapshots(&self) {
        for Snapshot {
            route,
            audience,
            agreed,
        } in &self.snapshots
        {
            for number in self.seen_by(audience) {
                let place = self.pictures[number].place;
                assert!(
                    place == Visibility::Shown,
                    "{route} shows picture {number}, which is {place:?}"
                );
                assert!(
                    agreed.contains(&number),
                    "{route} shows picture {number}, and nobody has agreed"
                );
            }
        }
    }
}
