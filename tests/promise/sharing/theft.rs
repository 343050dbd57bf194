//! The family's laptop is stolen, and the thief goes on using it. It can still reach the backup and the PC.
//!
//! The thief does not meet the NAS before that knows of the theft. Together they would be a majority, and
//! `docs/internals/theft.md` lists that among what remains.

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::checks::Visitor;
use super::restores::restore;
use super::{SharingFamily, Visibility, add_link, add_token, wait};
use crate::folders::one_of;
use crate::world::text;

/// The family's other devices, and what the thief has.
pub(super) struct Others {
    pub(super) laptop_node: Option<Node>,
    pub(super) nas_node: Option<Node>,
    pub(super) laptop: Household,
    pub(super) nas: Household,
    pub(super) is_stolen: bool,
    /// The recovery key that the laptop has.
    key: Value,
    /// The tokens that were made on the laptop.
    tokens: Vec<String>,
    /// The secrets of the links that the thief has made.
    links: Vec<String>,
}

impl Others {
    pub(super) fn join(home: &Household) -> Self {
        let (laptop, nas) = (home.joined("Laptop"), home.joined("NAS"));
        let (laptop_node, nas_node) = (Some(laptop.serve()), Some(nas.serve()));
        house::settle();
        Self {
            tokens: Vec::from_iter(add_token(&laptop, "Frame", "admin")),
            links: Vec::new(),
            key: laptop.json(["recovery-key"])["recovery_key"].take(),
            is_stolen: false,
            laptop_node,
            nas_node,
            laptop,
            nas,
        }
    }
}

impl SharingFamily {
    /// Mostly the NAS is off, so that the removal has to wait.
    pub(super) fn report_theft(&mut self, prng: &mut Prng) -> Option<String> {
        let others = self.others.as_mut().filter(|others| !others.is_stolen)?;
        wait();
        others.is_stolen = true;
        others.laptop_node = None;
        others.nas_node.take_if(|_| prng.below(4) > 0);
        wait();
        self.home
            .run(["devices", "remove", "Laptop", "--stolen", "--yes"]);
        let reported = self.home.ask_node("/api/v1/household/theft");
        assert_eq!(reported["device"], "Laptop", "the theft is not listed");
        Some(format!(
            "the laptop is reported as stolen, and its removal waits: {}",
            reported["removing"]
        ))
    }

    pub(super) fn let_thief_work(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let name = self.new_text("Thief");
        let others = self.others.as_mut().filter(|others| others.is_stolen)?;
        let (laptop, id) = (&others.laptop, &self.pictures[picture].versions[0]);
        let node = laptop.serve();
        let edit = |change| {
            let body = json!({ "ids": [id], "change": change });
            laptop
                .at_socket()
                .send("POST", "/api/v1/edits?share=yes", &body);
        };
        let deeds = [
            "purges",
            "shares",
            "shows",
            "makes a token",
            "makes a link",
            "reports the PC",
            "writes a caption",
            "shares all that waits",
        ];
        let deed = one_of(prng, deeds)?;
        match deed {
            "purges" => {
                edit(json!({ "trash": true }));
                laptop.run(["purge", id, "--last-copy", id, "--yes"]);
            }
            "shares" => edit(json!({ "add_albums": ["Lake"], "rating": 5 })),
            "shows" => edit(json!({ "hidden": false, "trash": false })),
            "writes a caption" => edit(json!({ "caption": name })),
            "shares all that waits" => drop(laptop.run(["held", "apply", "--all"])),
            "makes a token" => others.tokens.extend(add_token(laptop, &name, "admin")),
            "makes a link" => others
                .links
                .extend(add_link(laptop, "Home").map(|(_, secret)| secret)),
            _ => drop(laptop.run(["devices", "remove", "Here", "--stolen", "--yes"])),
        }
        wait();
        node.kill();
        wait();
        // A thief may move photos to the trash and back, because neither destroys one or shows it to anybody new.
        self.look_without_unhiding();
        self.allow_less();
        Some(format!("the thief {deed}, with picture {picture} at hand"))
    }

    pub(super) fn finish_removal(&mut self) -> Option<String> {
        let others = self
            .others
            .as_mut()
            .filter(|others| others.nas_node.is_none())?;
        others.nas_node = Some(others.nas.serve());
        wait();
        wait();
        let theft = self.home.ask_node("/api/v1/household/theft");
        assert_eq!(
            theft["removing"], false,
            "the family cannot remove the stolen laptop"
        );
        self.look_at_library();
        self.allow_less();
        Some("the NAS is switched on again".to_owned())
    }

    pub(super) fn check_thief(&self) {
        let Some(others) = self.others.as_ref().filter(|others| others.is_stolen) else {
            return;
        };
        let is_key_replaced = self.home.json(["recovery-key"])["recovery_key"] != others.key;
        for node in [self.node()].into_iter().chain(&others.nas_node) {
            let status = node.client().get("/api/v1/ledger").json();
            assert!(
                is_key_replaced || status["summary"]["tone"] != "good",
                "the status is green, although the thief has the recovery key"
            );
            for token in &others.tokens {
                let status = Client::new(node.api(), Some(token))
                    .get("/api/v1/search")
                    .status;
                assert!(
                    status == 401,
                    "a token of the stolen laptop works: {status}"
                );
            }
            for secret in &others.links {
                assert!(
                    Visitor::of(node, secret).is_none(),
                    "a link of the thief works"
                );
            }
        }
    }

    /// After a theft the family loses its other devices too. The promises hold on the PC that it restores.
    pub(super) fn restore_after_theft(&mut self) {
        let Some(others) = self.others.as_mut().filter(|others| others.is_stolen) else {
            return;
        };
        wait();
        let key = self.home.recovery_key();
        (self.node, others.nas_node) = (None, None);
        let new = restore(&self.backup, &key, &[]);
        self.node = Some(new.serve());
        // The backup is in the folder of the old PC, which therefore has to stay.
        others.nas = std::mem::replace(&mut self.home, new);
        wait();
        self.end_tv_shows();
        self.check_closed(&self.home, self.node());
        self.home.json(["resume-access"]);
        self.renew_tokens();
        self.use_cloud();
        wait();
        // A purge that was still pending is lost with its PC, and leaves its photo in the trash.
        for at in 0..self.pictures.len() {
            let mut records = self.pictures[at].files().filter_map(|id| self.record(id));
            if self.pictures[at].is_purged && records.any(|record| record["purged"] != true) {
                drop(records);
                (self.pictures[at].place, self.pictures[at].is_purged) =
                    (Visibility::Trashed, false);
            }
        }
        self.look_without_unhiding();
        for link in &mut self.links {
            link.consent.follow_spare_pc();
        }
        self.allow_less();
        self.accept_work_of_lost_pc();
    }

    /// If the thief has reported the PC too, the PC's last work waits for a person. Links and tokens keep the promises
    /// meanwhile. But a link that the PC has made in a cloud is unknown until then, so nothing can be taken off it.
    fn accept_work_of_lost_pc(&mut self) {
        let late = self.home.ask_node("/api/v1/ledger")["bucket"]["late"].take();
        let mut late = late.as_array().into_iter().flatten();
        let Some(pc) = late.find(|late| late["name"] == "Here") else {
            return;
        };
        self.check_links();
        self.check_known_snapshots();
        self.check_tokens();
        self.check_originals();
        self.check_thief();
        let path = format!("devices/{}/late-changes", text(&pc["device"]));
        let _ = self.send("POST", &path, &json!({ "accept": true })).is(204);
        wait();
        self.look_without_unhiding();
        self.allow_less();
    }
}
