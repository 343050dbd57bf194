//! The releases, and what their libraries contain.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::library::{Household, ran};
use harness::tools::project;
use serde_json::Value;

/// A released version.
pub struct Release {
    pub commit: &'static str,
    /// The highest feature level that it supports.
    pub level: u64,
    /// Blocks and edits in its ledger.
    pub blocks: u64,
    pub edits: u64,
    /// Photos that are not in the trash, with hidden ones.
    pub shown: u32,
    /// Queries, and how many photos they find.
    pub finds: &'static [(&'static str, u32)],
    /// A photo whose only tag is `journey/scotland`.
    pub photo: &'static str,
    /// A photo whose original was left in place. Its file is in the archive's folder `in-place`.
    pub in_place: Option<&'static str>,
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
    in_place: None,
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
    in_place: None,
};

/// Its pictures are generated. Its bucket is encrypted, and its recovery key was replaced once. A second voter is off,
/// so a photo from there and a caption from here are pending, in the library and in the bucket.
pub const THIRD: Release = Release {
    commit: "bbfd3aa",
    level: 3,
    blocks: 64,
    edits: 80,
    shown: 12,
    finds: &[
        ("is:trashed", 1),
        ("is:hidden", 1),
        ("is:archived", 1),
        ("tag:journey", 7),
        ("tag:from-laptop", 1),
        ("album:Tuscany", 3),
        ("person:\"Anna Miller\"", 1),
        ("place:\"Holiday home\"", 1),
        ("field.Box:>3", 3),
        ("taken:1965", 1),
        ("\"At the lake\"", 1),
        ("\"Written alone\"", 1),
        ("note.txt", 1),
    ],
    photo: "93bb9881d8786d5b2893b5608cbb1ee940025264fce463138d2d7f0670d092b0",
    in_place: Some("aece4ab64a7d08d750012bd097a15375718cfabb4cf0ffd3d09da37c2371e6d3"),
};

/// It has the same as the third, and its key was replaced after a theft. Its folder in place is followed, and one file
/// there was deleted. Another program has tagged two photos: both versions of `P0014.JPG` are stored, and the first
/// version of the file in place is nowhere.
pub const FOURTH: Release = Release {
    commit: "68e0502",
    level: 4,
    blocks: 73,
    edits: 107,
    shown: 14,
    finds: &[
        ("is:trashed", 1),
        ("is:hidden", 1),
        ("is:archived", 1),
        ("is:favorite", 1),
        ("tag:journey", 7),
        ("tag:from-laptop", 1),
        ("tag:\"tagged in place\"", 1),
        ("album:Tuscany", 3),
        ("person:\"Anna Miller\"", 1),
        ("place:\"Holiday home\"", 1),
        ("field.Box:>3", 3),
        ("taken:1965", 1),
        ("\"At the lake\"", 1),
        ("\"Written alone\"", 1),
        ("\"Before the stars\" rating:3", 1),
        ("note.txt", 1),
    ],
    photo: "cd682f4757dc29bac3a10d95c8a97b44065533f5f1a2b5241b5466984a15377f",
    in_place: Some("7af5fd20306c7aa5b3810452cdd9414ef409b8ad6cf19f58382c88861eecad49"),
};

/// It has the same pictures as the fourth. Its ledger has a theft, a smart album with a link, and a caption that is
/// held because of a link. Another program has cropped `P0014.JPG` in a watched folder.
pub const FIFTH: Release = Release {
    commit: "3a3d2fa",
    level: 5,
    blocks: 73,
    edits: 105,
    shown: 14,
    finds: &[
        ("is:trashed", 1),
        ("is:hidden", 1),
        ("is:archived", 1),
        ("tag:journey", 7),
        ("tag:from-laptop", 1),
        ("album:Tuscany", 3),
        ("person:\"Anna Miller\"", 1),
        ("place:\"Holiday home\"", 1),
        ("field.Box:>3", 3),
        ("taken:1965", 1),
        ("\"At the lake\"", 1),
        ("\"Written alone\"", 1),
        ("\"Not for visitors\"", 1),
        ("note.txt", 1),
    ],
    photo: "cd682f4757dc29bac3a10d95c8a97b44065533f5f1a2b5241b5466984a15377f",
    in_place: Some("7af5fd20306c7aa5b3810452cdd9414ef409b8ad6cf19f58382c88861eecad49"),
};

/// Makes a test for each release of each function that takes one.
macro_rules! for_each_release {
    ($($test:ident),* $(,)?) => {
        $(crate::release::for_releases!($test: first FIRST, second SECOND, third THIRD, fourth FOURTH, fifth FIFTH);)*
    };
}

macro_rules! for_releases {
    ($test:ident: $($name:ident $release:ident),*) => {
        mod $test {
            $(#[test]
            fn $name() {
                super::$test(&crate::release::$release);
            })*
        }
    };
}

pub(crate) use {for_each_release, for_releases};

impl Release {
    /// A file in its folder.
    pub fn file(&self, name: &str) -> PathBuf {
        project("tests/released").join(self.commit).join(name)
    }

    pub fn text(&self, name: &str) -> String {
        std::fs::read_to_string(self.file(name)).unwrap()
    }

    /// A password, token or link of its household. They open nothing else.
    pub fn secret(&self, name: &str) -> String {
        let access: Value = serde_json::from_str(&self.text("access.json")).unwrap();
        access[name].as_str().unwrap().to_owned()
    }

    /// What `kinfolio show ID --json` said of each photo, by id.
    pub fn records(&self) -> BTreeMap<String, Value> {
        serde_json::from_str(&self.text("records.json")).unwrap()
    }

    /// The number of its records without those of earlier versions. Searches and restores count each photo once.
    pub fn current_files(&self) -> usize {
        let records = self.records().into_values();
        records
            .filter(|record| record["current_version"].is_null())
            .count()
    }

    /// Its library in a folder of its own. As it was made elsewhere, it counts as moved, and a file in place is not
    /// where the library expects it.
    pub fn stored(&self) -> Household {
        let home = Household::nowhere().on_another_machine();
        self.unpack("library", &home.folder(""));
        if self.in_place.is_some() {
            self.unpack("in-place", &home.folder(""));
        }
        home
    }

    /// The same after what people do once they have moved it: it takes changes, and finds its file in place.
    pub fn recovered(&self) -> Household {
        let home = self.stored();
        home.run(["devices", "recover", "--yes"]).succeeded();
        if self.in_place.is_some() {
            let mut import = home.command(["import", "--in-place"]);
            ran(import.arg(home.folder("in-place"))).succeeded();
        }
        home
    }

    /// Unpacks one of the folders of `library.tar.gz`.
    pub fn unpack(&self, folder: &str, to: &Path) {
        self.unpack_from("library.tar.gz", folder, to);
    }

    /// Unpacks one folder of an archive in its folder.
    pub fn unpack_from(&self, archive: &str, folder: &str, to: &Path) {
        let mut tar = Command::new("tar");
        tar.arg("-xzf").arg(self.file(archive));
        ran(tar.arg("-C").arg(to).arg(folder)).succeeded();
    }
}
