//! PCs that change the library without knowing what the family's PC has shared or hidden.

use std::fs;

use harness::house;
use harness::prng::Prng;
use serde_json::json;

use super::people::Edit;
use super::restores::restore;
use super::{ALBUMS, LINKS_MAX, SharingFamily, wait};
use crate::folders::one_of;

impl SharingFamily {
    /// The PC makes a link while the laptop is off. The laptop then edits alone, and its yes cannot mean that link.
    pub(super) fn edit_before_link_is_known(
        &mut self,
        picture: usize,
        prng: &mut Prng,
    ) -> Option<String> {
        let mut others = self.others.take_if(|others| !others.is_stolen)?;
        if self.links.len() == LINKS_MAX {
            self.revoke(prng);
        }
        let edit = self.some_edit(picture, prng)?;
        let album = one_of(prng, ["Lake"].into_iter().chain(ALBUMS))?;
        let is_taken_out = prng.below(4) == 0 && self.member("Lake", &edit.id).is_some();
        wait();
        house::switch_off(others.laptop_node.take().unwrap());
        let knowing = self.links.len();
        let mut told = self.link(album).expect("a new link");
        if is_taken_out {
            let body = json!({ "ids": [edit.id], "change": { "remove_albums": ["Lake"] } });
            let _ = self.send("POST", "edits", &body).is(200);
            self.look_at_library();
            told += ", and takes the photo out of Lake";
        }
        self.switch_off_pc();
        house::switch_off(others.nas_node.take().unwrap());

        // The laptop would learn of the link from the backup.
        let away = self.backup.with_extension("away");
        fs::rename(&self.backup, &away).unwrap();
        fs::create_dir(&self.backup).unwrap();
        let node = others.laptop.serve();
        let links = others.laptop.ask_node("/api/v1/links").to_string();
        assert!(!links.contains(&self.links[knowing].id), "it is not apart");
        let at_laptop = others.laptop.at_socket();
        let answer = at_laptop.send("POST", "/api/v1/edits?share=yes", &edit.body());
        fs::remove_dir(&self.backup).unwrap();
        fs::rename(&away, &self.backup).unwrap();

        (others.laptop_node, others.nas_node) = (Some(node), Some(others.nas.serve()));
        self.node = Some(self.home.serve());
        self.others = Some(others);
        wait();
        self.look_at_library();
        // Taking away counts more than sharing without knowing of it.
        if answer.status == 200 && !(is_taken_out && edit.adds_to_lake()) {
            self.agree_to_edit(&edit, knowing);
        }
        Some(format!(
            "{told}; meanwhile the laptop gives {edit} with a yes: {}",
            answer.status
        ))
    }

    /// Somebody tries the backup on a spare PC, and shows and shares a photo there. That is another branch.
    pub(super) fn share_on_spare_pc(&mut self, picture: usize) -> Option<String> {
        let mut others = self.others.iter();
        others.all(|others| !others.is_stolen).then_some(())?;
        let edit = Edit {
            picture,
            file: 0,
            id: self.pictures[picture].versions[0].clone(),
            change: json!({ "hidden": false, "add_albums": ["Lake"] }),
        };
        (self.record(&edit.id)?["purged"] != true).then_some(())?;
        wait();
        let spare = restore(&self.backup, &self.home.recovery_key(), &[]);
        let node = spare.serve_unfound([]);
        let at_spare = spare.at_socket();
        let answer = at_spare.send("POST", "/api/v1/edits?share=yes", &edit.body());
        let record = at_spare.get(&format!("/api/v1/photos/{}", edit.id)).json();
        for link in &mut self.links {
            if answer.status == 200 && link.consent.album == "Lake" {
                link.consent.agree_on_spare_pc(&record);
            }
        }
        wait();
        node.kill();
        wait();
        self.look_without_unhiding();
        Some(format!("a spare PC gives {edit}: {}", answer.status))
    }
}
