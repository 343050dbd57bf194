//! The releases, and what their libraries contain.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use harness::library::{Household, ran};
use harness::program::Program;
use harness::tools::project;
use serde_json::Value;

/// A released version.
pub struct Release {
    commit: &'static str,
    /// The highest feature level that it supports.
    pub level: u64,
    /// Blocks and edits in its ledger.
    pub blocks: u64,
    pub edits: u64,
    /// Photos that are not in the trash.
    pub shown: u32,
    /// Queries, and how many photos they find.
    pub finds: &'static [(&'static str, u32)],
    /// A photo whose only tag is `journey/scotland`.
    pub photo: &'static str,
}

pub const FIRST: Release = Release {
    commit: "72c6356",
    level: 1,
    blocks: 29,
    edits: 90,
    shown: 23,
    finds: &[
        ("is:trashed", 2),
        ("tag:journey", 22),
        ("tag:\"Ferien/Über uns\"", 2),
        ("album:Summer/1998", 1),
        ("person:\"Anna Miller\"", 1),
        ("field.Box:>3", 2),
        ("rating:5", 2),
        ("place:edinburgh taken:2015", 8),
        ("note.txt", 1),
    ],
    photo: "1481ee562d1eed80c5bcbaf2b0b25e9e72aa0376b9049b58849ae84ce33a6806",
};

/// Its pictures are generated, one of them with a drawn face. Its bucket is encrypted.
pub const SECOND: Release = Release {
    commit: "088a1b0",
    level: 2,
    blocks: 41,
    edits: 59,
    shown: 10,
    finds: &[
        ("is:trashed", 1),
        ("tag:journey", 8),
        ("album:Tuscany", 3),
        ("person:\"Anna Miller\"", 1),
        ("field.Box:>3", 3),
        ("taken:1965", 1),
        ("note.txt", 1),
    ],
    photo: "d657273bbe8e8ab2c61a5b20dad4f1243f23c3f5cc9c9688be4a8bac9887ba32",
};

/// Makes a test for each release of each function that takes one.
macro_rules! for_each_release {
    ($($test:ident),* $(,)?) => {
        $(mod $test {
            #[test]
            fn first() {
                super::$test(&crate::release::FIRST);
            }
            #[test]
            fn second() {
                super::$test(&crate::release::SECOND);
            }
        })*
    };
}

pub(crate) use for_each_release;

/// The feature level of today's program.
pub static NEWEST_LEVEL: LazyLock<u64> = LazyLock::new(|| {
    let home = Household::found();
    // A device announces its level before it writes a setting that needs one.
    home.run(["household", "--time-zone", "UTC"]).succeeded();
    home.json(["status"])["feature_level"].as_u64().unwrap()
});

impl Release {
    /// Its program, if this machine has it.
    pub fn program(&self) -> Option<Program> {
        Program::released(self.commit)
    }

    /// A file in its folder.
    pub fn file(&self, name: &str) -> PathBuf {
        project("tests/released").join(self.commit).join(name)
    }

    pub fn text(&self, name: &str) -> String {
        std::fs::read_to_string(self.file(name)).unwrap()
    }

    /// What `kinfolio show ID --json` said of each photo, by id.
    pub fn records(&self) -> BTreeMap<String, Value> {
        serde_json::from_str(&self.text("records.json")).unwrap()
    }

    /// Its library in a folder of its own. As it was made elsewhere, it counts as moved.
    pub fn stored(&self) -> Household {
        let home = Household::nowhere().on_another_machine();
        self.unpack("library", &home.folder(""));
        home
    }

    /// Unpacks one of the two folders of `library.tar.gz`.
    pub fn unpack(&self, folder: &str, to: &Path) {
        let mut tar = Command::new("tar");
        tar.arg("-xzf").arg(self.file("library.tar.gz"));
        ran(tar.arg("-C").arg(to).arg(folder)).succeeded();
    }
}
