//! A PC with the album Lake and a link to it, for the tests of what is published.

use harness::house;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, small, with_xmp};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{Visitor, link};

/// A picture with these XMP properties inside.
pub(super) fn file(picture: u64, properties: &str) -> Vec<u8> {
    with_xmp(&small(&mut Prng::new(picture)), &packet(properties))
}

pub(super) fn packet(properties: &str) -> Vec<u8> {
    let packet = format!(
        r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:exif="http://ns.adobe.com/exif/1.0/"
        xmlns:dc="http://purl.org/dc/elements/1.1/">{properties}</rdf:Description></rdf:RDF></x:xmpmeta>"#
    );
    packet.into_bytes()
}

pub(super) fn caption(text: &str) -> String {
    format!("<dc:description>{text}</dc:description>")
}

/// Saves a file and imports its folder with these options. Returns the id of its photo.
pub(super) fn import(home: &Household, path: &str, bytes: &[u8], options: &[&str]) -> String {
    let path = home.folder(path);
    put(&path, bytes);
    ran(home
        .command(["import"])
        .args(options)
        .arg(path.parent().unwrap()))
    .succeeded();
    house::settle();
    hex::encode(<sha2::Sha256 as sha2::Digest>::digest(bytes))
}

/// The changes that are not shared yet, each as its reason and its values.
pub(super) fn unshared(home: &Household) -> Value {
    let all = home.json(["held"]);
    let changes = all["changes"].as_array().unwrap().iter();
    changes
        .map(|one| json!([one["why"], one["change"]]))
        .collect()
}

pub(super) struct Lake {
    pub(super) node: Node,
    pub(super) home: Household,
    pub(super) visitor: Visitor,
    /// The one photo that the link shows. Its file is `Photos/a.png`.
    pub(super) id: String,
}

impl Lake {
    /// The link allows originals.
    pub(super) fn with(bytes: &[u8]) -> Self {
        let home = Household::found();
        let node = home.serve();
        let id = import(&home, "Photos/a.png", bytes, &["--album", "Lake"]);
        let (secret, _) = link(&home, &node, json!({ "originals": true }));
        let visitor = Visitor::of(&node, &secret, None);
        assert_eq!(visitor.ids(), [id.as_str()]);
        Self {
            node,
            home,
            visitor,
            id,
        }
    }

    pub(super) fn new() -> Self {
        Self::with(&file(1, &caption("At the lake")))
    }

    /// Changes a photo. `query` is empty, or has the parameter `share`.
    pub(super) fn change(&self, id: &str, query: &str, change: &Value) {
        let path = format!("/api/v1/photos/{id}{query}");
        let _ = self.home.at_socket().send("PATCH", &path, change).is(200);
    }

    /// Makes the album find the photos of a search too.
    pub(super) fn search_for(&self, search: &str) {
        let settings = json!({ "search": search });
        let _ = self
            .node
            .client()
            .send("PATCH", "/api/v1/albums/Lake/settings", &settings)
            .is(200);
    }

    pub(super) fn page(&self) -> Value {
        self.visitor.ask("GET", "/photos", b"").is(200).json()["photos"].take()
    }

    /// Whether a text is in anything that the visitor can get.
    pub(super) fn sends(&self, text: &str) -> bool {
        let mut got = self.page().to_string().into_bytes();
        got.extend(self.visitor.ask("GET", "/download", b"").is(200).body);
        for id in self.visitor.ids() {
            for version in ["download", "screen"] {
                got.extend(self.visitor.photo(&id, version).is(200).body);
            }
        }
        String::from_utf8_lossy(&got).contains(text)
    }
}
