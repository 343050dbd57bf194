//! The family restores from a backup disk that may not know the latest revocations and hidings.

use std::path::Path;
use std::process::Command;

use harness::http::Client;
use harness::library::{Household, Node, ran};
use serde_json::json;

use super::{SharingFamily, wait};

impl SharingFamily {
    pub(super) fn fill_drawer(&mut self) -> String {
        wait();
        let name = format!("drawer {}", self.number());
        let drawer = self.home.folder(&name);
        ran(Command::new("cp").arg("-a").arg(&self.backup).arg(&drawer)).succeeded();
        self.drawer = Some(drawer);
        "a copy of the backup goes into a drawer".to_owned()
    }

    /// The spare PC only looks, so the family's PC goes on. Without a disk in the drawer, it uses the backup itself.
    pub(super) fn restore_from_drawer(&self) -> String {
        wait();
        let backup = self.drawer.as_ref().unwrap_or(&self.backup);
        let spare = restore(backup, &self.home.recovery_key(), &["--read-only"]);
        self.check_closed(&spare, &spare.serve_unfound([]));
        "a spare PC is restored from the disk in the drawer".to_owned()
    }

    /// Nothing works on a restored PC, whatever the backup knows of it.
    pub(super) fn check_closed(&self, restored: &Household, node: &Node) {
        for link in &self.links {
            let album = link.consent.album;
            assert!(
                link.open(node).is_none(),
                "the link to {album} works after a restore, and nobody has resumed it"
            );
        }
        for (scope, token) in &self.tokens {
            let answer = Client::new(node.api(), Some(token)).get("/api/v1/session");
            assert!(
                answer.status == 401,
                "the token with the scope {scope} works after a restore, and nobody has resumed it"
            );
        }
        if restored.json(["search", "is:hidden"])["total"] != 0 {
            let unlocked = node
                .client()
                .send("POST", "/api/v1/hidden/unlock", &json!({}));
            assert!(unlocked.status == 403, "hidden photos open after a restore");
        }
    }
}

pub(super) fn restore(backup: &Path, key: &Path, options: &[&str]) -> Household {
    let new = Household::nowhere();
    let mut command = new.command(["restore", "--key"]);
    let restored = ran(command.arg(key).arg(backup).args(options));
    assert!(
        matches!(restored.code, Some(0 | 3)),
        "the backup gives nothing back: {restored:?}"
    );
    new
}
