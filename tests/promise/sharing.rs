//! A family that shares albums, hides and purges photos, and has a laptop stolen.
//!
//! After every step these promises are checked:
//! - A visitor, TV or token never gets a picture, caption, name or position that no person agreed to.
//! - What a person has shared is shown. What has left a link or a TV does not return by itself.
//! - After a theft is reported, nothing that the stolen device does destroys a photo or gains access.
//! - After a restore, no link or token works and no hidden photo opens until a person says so.
//!
//! The check knows nothing of published lists. It notes what the family was asked and has answered, downloads what each
//! caller can get, and looks inside the files.

mod apart;
mod checks;
mod consent;
mod outsiders;
mod people;
mod recognition;
mod restores;
mod snapshots;
mod theft;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use harness::cloud_store::{Provider, Store};
use harness::house::{self, seconds};
use harness::http::{Answer, Client};
use harness::library::{Household, Node, ran};
use harness::pictures::{put, small, with_xmp};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::folders::one_of;
use crate::history::Scene;
use crate::step::{Deed, Kind, PlannedStep};
use crate::world::{sha256, text};
use consent::Consent;
use snapshots::Snapshot;
use theft::Others;

/// An album that people put photos into, one that finds the photos with five stars, and one that asks recognition.
const ALBUMS: [&str; 3] = ["Lake", "Best", "Dogs"];

/// Each link through the PC is downloaded after every step.
const LINKS_MAX: usize = 4;

/// The family's PC, and what it has agreed to.
pub struct SharingFamily {
    /// It is dropped before the folders that it uses.
    node: Option<Node>,
    others: Option<Others>,
    home: Household,
    backup: PathBuf,
    /// An older copy of the backup, if the family has put one into a drawer.
    drawer: Option<PathBuf>,
    pictures: Vec<Picture>,
    links: Vec<Link>,
    /// The search of the album Dogs. One with a minus also finds what is not analysed yet.
    dogs: &'static str,
    /// The cloud for links. The backup is not in it.
    cloud: Store,
    snapshots: Vec<Snapshot>,
    /// Tokens by their scope.
    tokens: BTreeMap<&'static str, String>,
    /// Each caption, title, name and position that a photo or file has ever had, as it stands in a file.
    texts: Vec<String>,
    /// How many files and texts were named so far.
    named: usize,
}

/// One shot, with all files that the family has ever had of it.
struct Picture {
    pixels: Vec<u8>,
    /// The ids of the files that have been at its path in the folder `Photos`, in their order.
    versions: Vec<String>,
    /// The ids of the copies that phones, guests and the watched folder have brought.
    copies: Vec<String>,
    /// Whether the family has purged it, and has not imported it since.
    is_purged: bool,
    /// Whether the family has purged its own files of it. A refused copy can be left in the trash without its file, if
    /// the PC that has refused it is lost before that is decided.
    is_given_up: bool,
    /// Where the last thing that a person did has left it.
    place: Visibility,
    /// Whether an undo has taken its import back. Its next copy then counts as new.
    is_import_undone: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Visibility {
    Shown,
    Hidden,
    Trashed,
    Purged,
}

/// A link, and what its visitors may get.
struct Link {
    id: String,
    secret: String,
    consent: Consent,
    /// Whether a person has left a change out. A yes to the same change for a newer link then does not reach this one.
    has_left_out: bool,
}

impl Scene for SharingFamily {
    fn found(seed: u64) -> Self {
        let home = Household::found();
        let node = Some(home.serve());
        for folder in ["backup", "Watched"] {
            fs::create_dir(home.folder(folder)).unwrap();
        }
        ran(home
            .command(["household", "--encrypt-bucket", "no", "--bucket"])
            .arg(home.folder("backup")))
        .succeeded();
        ran(home
            .command(["import", "--watch"])
            .arg(home.folder("Watched")))
        .succeeded();
        home.json([
            "household",
            "--public-address",
            "https://photos.example.org",
        ]);
        let _ = home
            .at_socket()
            .send("PATCH", "/api/v1/phones", &json!({ "allowed": true }))
            .is(200);
        let token = |scope| (scope, add_token(&home, scope, scope).unwrap());
        let mut family = Self {
            node,
            tokens: ["read", "add", "phone"].map(token).into(),
            others: seed.is_multiple_of(2).then(|| Others::join(&home)),
            backup: home.folder("backup"),
            drawer: None,
            home,
            pictures: Vec::new(),
            links: Vec::new(),
            dogs: ["thing:dog", "-thing:cat"][usize::from(seed % 4 > 1)],
            cloud: Store::start(Provider::Amazon),
            snapshots: Vec::new(),
            texts: Vec::new(),
            named: 0,
        };
        for album in ["Lake", "Lake", "Home", "Home"] {
            family.import(album, false);
        }
        family.furnish();
        for album in ALBUMS {
            family.link(album);
        }
        family.use_cloud();
        family.link_in_cloud("Lake").unwrap();
        family.play_on_tv("Lake").unwrap();
        family.check();
        family
    }

    fn perform(&mut self, step: &PlannedStep) -> Option<String> {
        let Kind::Sharing(deed) = step.kind else {
            return None;
        };
        let prng = &mut Prng::new(step.roll);
        let picture = usize::try_from(step.photo % self.pictures.len() as u64).unwrap();
        match deed {
            Deed::Import => {
                let album = one_of(prng, ["Lake", "Home"])?;
                Some(self.import(album, prng.below(2) == 0))
            }
            Deed::ImportTakeout => self.import_takeout(picture, prng),
            Deed::Recognise => self.recognise(picture, prng),
            Deed::EditApart => self.edit_before_link_is_known(picture, prng),
            Deed::ShareOnSparePc => self.share_on_spare_pc(picture),
            Deed::TakeAwayAndBack => self.take_away_and_back(picture, prng),
            Deed::Edit => self.edit(picture, prng),
            Deed::EditByScript => self.edit_by_script(picture, prng),
            Deed::Undo => self.undo_or_redo("undo", prng),
            Deed::Redo => self.undo_or_redo("redo", prng),
            Deed::MergeAlbums => self.merge_albums(prng),
            Deed::Purge => self.purge(picture),
            Deed::ImportAgain => self.import_again(picture),
            Deed::ChangeFile => self.change_file(picture, prng),
            Deed::SendCopy => self.send_copy(picture, prng),
            Deed::Link => {
                let album = one_of(prng, ALBUMS)?;
                match prng.below(3) {
                    0 => self.link(album),
                    1 => self.link_in_cloud(album),
                    _ => self.play_on_tv(album),
                }
            }
            Deed::Revoke if step.photo.is_multiple_of(2) => self.end_snapshot(prng),
            Deed::Revoke => self.revoke(prng),
            Deed::AnswerHeld => self.answer_held(prng),
            Deed::Restart => {
                self.node.take()?.kill();
                self.end_tv_shows();
                self.node = Some(self.home.serve());
                Some("the PC loses its power, and starts again".to_owned())
            }
            Deed::Theft => self.report_theft(prng),
            Deed::ThiefWorks => self.let_thief_work(picture, prng),
            Deed::FinishRemoval => self.finish_removal(),
            Deed::FillDrawer => Some(self.fill_drawer()),
            Deed::RestoreFromDrawer => Some(self.restore_from_drawer()),
        }
    }

    fn check(&mut self) {
        house::settle();
        self.renew_tokens();
        self.note_taken_away();
        self.check_links();
        self.check_snapshots();
        self.check_tokens();
        self.check_originals();
        self.check_thief();
    }

    fn settle(&mut self) {
        self.restore_after_theft();
    }

    fn statuses(&self) -> String {
        let get = |path| self.home.ask_node(path).to_string();
        [get("/api/v1/held-changes"), get("/api/v1/ledger")].join("\n")
    }
}

impl SharingFamily {
    fn node(&self) -> &Node {
        self.node.as_ref().unwrap()
    }

    fn switch_off_pc(&mut self) {
        house::switch_off(self.node.take().unwrap());
        self.end_tv_shows();
    }

    /// Makes the smart albums, and gives them and the links something to show and to lose.
    fn furnish(&mut self) {
        self.switch_off_pc();
        for (picture, thing) in self.pictures.iter().zip(["dog", "cat", "dog"]) {
            recognition::add_finding(&self.home, &picture.versions[0], thing, 0);
        }
        self.node = Some(self.home.serve());
        for (album, search) in [("Best", "rating:5"), ("Dogs", self.dogs)] {
            self.home.json(["albums", "add", album]);
            let path = format!("albums/{album}/settings");
            let _ = self
                .send("PATCH", &path, &json!({ "search": search }))
                .is(200);
        }
        self.home
            .json(["edit", &self.pictures[1].versions[0], "--rating", "5"]);
        wait();
    }

    /// A request of the person at the PC, who sees hidden photos.
    fn send(&self, method: &str, path: &str, body: &Value) -> Answer {
        let answer = self
            .home
            .at_socket()
            .send(method, &format!("/api/v1/{path}"), body);
        assert!(answer.status < 500, "{method} {path}: {}", answer.json());
        answer
    }

    /// A thief can revoke tokens. The family must always be able to make new ones.
    fn renew_tokens(&mut self) {
        for scope in Vec::from_iter(self.tokens.keys().copied()) {
            let works =
                |family: &Self| family.with_token(scope).get("/api/v1/session").status != 401;
            if !works(self) {
                let name = format!("{scope} {}", self.number());
                self.tokens
                    .extend(add_token(&self.home, &name, scope).map(|token| (scope, token)));
                assert!(
                    works(self),
                    "the family is locked out: a new token does not work"
                );
            }
        }
    }

    fn with_token(&self, scope: &str) -> Client {
        Client::new(self.node().api(), Some(&self.tokens[scope]))
    }

    /// The record of a file, if the library has one.
    fn record(&self, id: &str) -> Option<Value> {
        let answer = self.home.at_socket().get(&format!("/api/v1/photos/{id}"));
        (answer.status != 404).then(|| answer.is(200).json())
    }

    /// The id of the version that the library has in the place of a file.
    fn current(&self, id: &str) -> Option<String> {
        let record = self.record(id)?;
        Some(record["current_version"].as_str().unwrap_or(id).to_owned())
    }

    fn picture_of(&self, id: &str) -> usize {
        let has_it = |picture: &Picture| picture.files().any(|one| one == id);
        let found = self.pictures.iter().position(has_it);
        found.expect("a picture of the family")
    }

    /// A text that is part of no other one, and that the checks look for from now on.
    fn new_text(&mut self, word: &str) -> String {
        let text = format!("{word} {}.", self.number());
        self.texts.push(text.clone());
        text
    }

    /// The same for a latitude, in degrees. It has whole minutes.
    fn new_latitude(&mut self) -> f64 {
        let latitude = 48.0 + self.number() as f64 / 60.0;
        self.texts.push(mark_of_latitude(latitude));
        latitude
    }

    fn number(&mut self) -> usize {
        self.named += 1;
        self.named
    }

    /// Each picture has a folder of its own, so that an import brings no other.
    fn path_of(&self, picture: usize) -> PathBuf {
        self.home
            .folder(&format!("Photos/{picture}/{}.png", name_of(picture)))
    }

    /// Writes the file of a picture with these XMP properties.
    fn write_file(&mut self, picture: usize, properties: &str) {
        let bytes = file(&self.pictures[picture].pixels, properties);
        put(&self.path_of(picture), &bytes);
        self.pictures[picture].versions.push(sha256(&bytes));
    }

    /// Writes the file of a new picture. It has a caption, and every other one has a name and a position too.
    fn new_picture(&mut self) -> usize {
        let picture = self.pictures.len();
        self.pictures.push(Picture {
            pixels: small(&mut Prng::new(picture as u64)),
            versions: Vec::new(),
            copies: Vec::new(),
            is_purged: false,
            is_given_up: false,
            place: Visibility::Shown,
            is_import_undone: false,
        });
        let text = format!("Caption of {}", name_of(picture));
        let mut properties = caption(&text);
        self.texts.push(text);
        if picture.is_multiple_of(2) {
            properties += &(name(&self.new_text("Name")) + &position(self.new_latitude()));
        }
        self.write_file(picture, &properties);
        picture
    }

    /// A script imports a new picture into an album. Only with `--yes` does it agree, and only to that picture.
    fn import(&mut self, album: &str, says_yes: bool) -> String {
        let picture = self.new_picture();
        let mut command = self.home.command(["import", "--album", album]);
        ran(command
            .args(says_yes.then_some("--yes"))
            .arg(self.path_of(picture)))
        .succeeded();
        if says_yes {
            let record = self.record(&self.pictures[picture].versions[0]).unwrap();
            self.links_to(album)
                .for_each(|link| link.consent.agree(&record));
        }
        format!("picture {picture} is imported into {album}, with --yes: {says_yes}")
    }

    fn links_to(&mut self, album: &str) -> impl Iterator<Item = &mut Link> {
        let links = self.links.iter_mut();
        links.filter(move |link| link.consent.album == album)
    }
}

impl Picture {
    fn files(&self) -> impl Iterator<Item = &String> {
        self.versions.iter().chain(&self.copies)
    }
}

/// The name of a picture's file. Its caption has it too.
fn name_of(picture: usize) -> String {
    format!("Shot-{picture}-x")
}

fn caption(text: &str) -> String {
    format!("<dc:description>{text}</dc:description>")
}

fn name(text: &str) -> String {
    format!("<iptc:PersonInImage><rdf:Bag><rdf:li>{text}</rdf:li></rdf:Bag></iptc:PersonInImage>")
}

fn position(latitude: f64) -> String {
    let mark = mark_of_latitude(latitude);
    format!(
        "<exif:GPSLatitude{mark}N</exif:GPSLatitude><exif:GPSLongitude>2,17.5E</exif:GPSLongitude>"
    )
}

/// How a latitude with whole minutes begins in XMP, in the family's files and in the copies that Kinfolio makes.
fn mark_of_latitude(latitude: f64) -> String {
    let minutes = (latitude * 60.0).round();
    format!(">{},{}.0", (minutes / 60.0).floor(), minutes % 60.0)
}

/// A picture with these XMP properties inside.
fn file(pixels: &[u8], properties: &str) -> Vec<u8> {
    let packet = format!(
        r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:exif="http://ns.adobe.com/exif/1.0/"
        xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:iptc="http://iptc.org/std/Iptc4xmpExt/2008-02-29/">
        {properties}</rdf:Description></rdf:RDF></x:xmpmeta>"#
    );
    with_xmp(pixels, packet.as_bytes())
}

/// `None` if the device refuses.
fn add_token(home: &Household, name: &str, scope: &str) -> Option<String> {
    let made = home.run(["tokens", "add", name, "--scope", scope]);
    (made.code == Some(0)).then(|| made.stdout.trim().to_owned())
}

/// Makes a link that allows all it can, and returns its id and secret. `None` if the device refuses.
fn add_link(home: &Household, album: &str) -> Option<(String, String)> {
    let new = json!({ "album": album, "expires": "30d", "uploads": true, "originals": true });
    let made = home.at_socket().send("POST", "/api/v1/links", &new).json();
    let secret = made["url"].as_str()?.split_once('#')?.1;
    Some((text(&made["link"]["id"]), secret.to_owned()))
}

/// Gives the devices the time to look into their folders and the backup.
fn wait() {
    house::advance(seconds(60));
}
