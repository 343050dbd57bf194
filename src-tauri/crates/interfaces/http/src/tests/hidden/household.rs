//! A real library with a photo that every protocol can reach, and its callers.

use std::io::{Cursor, Write};
use std::net::Ipv4Addr;

use axum::Router;
use axum::body::Body;
use axum::http::{HeaderMap, Request, header};
use http_body_util::BodyExt;
use kinfolio_http_server::serve::Peer;
use kinfolio_library::sample::{self, SampleOptions};
use kinfolio_library::{Founding, Library, founding};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tower::ServiceExt;

use crate::Access;

pub(super) const PASSWORD: &str = "blue lake 1965";

pub(super) struct Answer {
    pub(super) status: u16,
    pub(super) headers: HeaderMap,
    pub(super) body: Vec<u8>,
}

impl Answer {
    pub(super) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_default()
    }
}

/// Sends requests with one caller's credentials.
#[derive(Clone)]
pub(super) struct Sender(Router, Option<(header::HeaderName, String)>);

impl Sender {
    pub(super) async fn ask(&self, method: &str, address: &str, body: impl Into<Body>) -> Answer {
        let peer = Peer {
            address: Ipv4Addr::LOCALHOST.into(),
            is_tls: false,
        };
        let mut request = Request::builder()
            .method(method)
            .uri(address)
            .extension(peer);
        request = request
            .header(header::CONTENT_TYPE, "application/json")
            .header("depth", "1");
        if let Some((name, value)) = &self.1 {
            request = request.header(name, value);
        }
        let response = self
            .0
            .clone()
            .oneshot(request.body(body.into()).unwrap())
            .await
            .unwrap();
        let (parts, mut body) = response.into_parts();
        // The first event has all changes so far, and the stream never ends.
        let body = match parts.headers.get(header::CONTENT_TYPE) {
            Some(kind) if kind == "text/event-stream" => {
                body.frame().await.unwrap().unwrap().into_data().unwrap()
            }
            _ => body.collect().await.unwrap().to_bytes(),
        };
        Answer {
            status: parts.status.as_u16(),
            headers: parts.headers,
            body: body.into(),
        }
    }

    pub(super) async fn api(&self, method: &str, route: &str, body: &Value) -> Answer {
        self.ask(method, &format!("/api/v1/{route}"), body.to_string())
            .await
    }
}

#[derive(Default)]
pub(super) struct Names {
    /// The photo that gets hidden.
    pub(super) id: String,
    pub(super) sha1: String,
    /// Its id in Immich's protocol.
    pub(super) asset: String,
    /// Another photo.
    pub(super) shown: String,
    /// The stored files that contain or describe the photo.
    pub(super) files: Vec<String>,
    pub(super) immich_album: String,
    pub(super) import: String,
    pub(super) link: String,
    pub(super) height: u64,
    pub(super) edits: Vec<String>,
    /// The bytes that give the photo away, each after the text with which a request has named them itself.
    pub(super) traces: Vec<(String, Vec<u8>)>,
    link_secret: String,
    phone_token: String,
}

#[derive(derive_more::Deref)]
pub(super) struct Household {
    pub(super) folder: tempfile::TempDir,
    pub(super) library: Library,
    pub(super) network: Router,
    pub(super) description: Value,
    commands: Sender,
    #[deref]
    pub(super) names: Names,
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

impl Household {
    pub(super) async fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("library");
        let household = "Test".to_owned();
        let device = "PC".to_owned();
        founding::found(&root, &Founding { household, device }).unwrap();
        let library = Library::open(&root).await.unwrap();
        let mut home = Self {
            folder,
            network: crate::router(
                &library,
                Access::Network {
                    trusted_proxies: Vec::new(),
                },
            ),
            description: serde_json::from_str(kinfolio_web_ui::api_docs::DESCRIPTION).unwrap(),
            commands: Sender(crate::router(&library, Access::Local), None),
            library,
            names: Names::default(),
        };
        home.add_photos().await;
        home.share().await;
        home.note_traces().await;
        home
    }

    /// A phone sends the photo, and an import brings the other one.
    async fn add_photos(&mut self) {
        let options = SampleOptions {
            pixels: 320 * 240,
            ..SampleOptions::new(2, 1)
        };
        let [secret, shown] = [0, 1].map(|n| sample::photo(n, &options).unwrap().1);
        [self.names.id, self.names.shown] =
            [&secret, &shown].map(|bytes| hex::encode(Sha256::digest(bytes)));
        let mut paths = self.write_files_about(&secret);
        self.command("PATCH", "phones", json!({ "allowed": true }))
            .await;
        let phone = self
            .command(
                "POST",
                "tokens",
                json!({ "name": "Kitchen", "scope": "phone" }),
            )
            .await;
        self.names.phone_token = text(&phone["token"]);
        let phone = self.caller("phone").await;
        assert_eq!(
            phone
                .ask("PUT", "/dav/Inbox/surprise.jpg", secret)
                .await
                .status,
            201
        );
        let file = self.folder.path().join("plain.jpg");
        std::fs::write(&file, shown).unwrap();
        paths.push(file);
        let mut events = self.library.events();
        let import = self
            .command(
                "POST",
                "imports",
                json!({ "paths": paths, "albums": ["Holidays"], "unpack": false }),
            )
            .await;
        self.names.import = text(&import["id"]);
        while self
            .command("GET", &format!("imports/{}", self.import), Value::Null)
            .await["state"]
            != "done"
        {
            events.recv().await.unwrap();
        }
        let change = json!({
            "taken_at": "2019-07-12T10:00:00", "position": [64.135_48, -21.895_41], "caption": "Unmentionable",
            "add_tags": ["Surrealism"], "add_albums": ["Holidays", "Clandestine"], "add_people": ["Anna", "Zebulon"],
        });
        self.names.sha1 = text(&self.change(change).await["photo"]["sha1"]);
        let found = phone.ask("POST", "/api/search/metadata", "{}").await.json();
        self.names.asset = text(&found["assets"]["items"][0]["id"]);
        let albums = self
            .caller("add")
            .await
            .ask("GET", "/api/albums", "")
            .await
            .json();
        self.names.immich_album = text(&albums[0]["id"]);
    }

    /// Writes an archive that has the photo in another archive, and the file that Flickr has about it.
    fn write_files_about(&mut self, photo: &[u8]) -> Vec<std::path::PathBuf> {
        let zipped = |name: &str, content: &[u8]| {
            let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
            zip.start_file(name, zip::write::SimpleFileOptions::default())
                .unwrap();
            zip.write_all(content).unwrap();
            zip.finish().unwrap().into_inner()
        };
        let about = json!({ "id": "12345678", "description": "Unmentionable", "date_taken": "2019-07-12 10:00:00" });
        let files = [
            ("export.zip", zipped("part.zip", &zipped("a.jpg", photo))),
            ("photo_12345678.json", about.to_string().into_bytes()),
        ];
        let write = |(name, content): (&str, Vec<u8>)| {
            self.names.files.push(hex::encode(Sha256::digest(&content)));
            let path = self.folder.path().join(name);
            std::fs::write(&path, content).unwrap();
            path
        };
        files.map(write).into()
    }

    /// Hides the photo. The last action then renames a tag that only it has.
    pub(super) async fn hide(&mut self) {
        self.change(json!({ "hidden": true })).await;
        self.command(
            "PATCH",
            "tags/Surrealism",
            json!({ "name": "Surrealism now" }),
        )
        .await;
        self.note_traces().await;
    }

    async fn share(&mut self) {
        self.command(
            "PUT",
            "people/Zebulon/birthday",
            json!({ "birthday": "2015-06-01" }),
        )
        .await;
        self.command(
            "PATCH",
            "albums/Clandestine/settings",
            json!({ "order": "newest" }),
        )
        .await;
        self.command("PUT", "household/password", json!({ "password": PASSWORD }))
            .await;
        self.command(
            "PATCH",
            "household",
            json!({ "public_address": "https://photos.example.org" }),
        )
        .await;
        self.command(
            "PATCH",
            "albums/Holidays/settings",
            json!({ "cover": self.id, "search": "is:hidden" }),
        )
        .await;
        self.command(
            "POST",
            "albums/Holidays/reorder",
            json!({ "ids": [self.id] }),
        )
        .await;
        let link = json!({ "album": "Holidays", "expires": "1d", "password": PASSWORD, "originals": true });
        let link = self.command("POST", "links", link).await;
        self.names.link = text(&link["link"]["id"]);
        self.names.link_secret = text(&link["url"]).split_once('#').unwrap().1.to_owned();
    }

    async fn note_traces(&mut self) {
        self.library
            .core()
            .projection()
            .wait_until_indexed()
            .await
            .unwrap();
        self.names.height = self.library.core().projection().height();
        let blocks = self.library.core().node().blocks(0, 1000).unwrap();
        let edits = blocks.iter().flat_map(kinfolio_library::node::Block::edits);
        self.names.edits = edits
            .map(|edit| {
                format!(
                    "{}-{}-{}",
                    edit.id.device, edit.id.incarnation.counter, edit.id.seq
                )
            })
            .collect();
        let words = [
            &self.id,
            &self.asset,
            "surprise",
            "Unmentionable",
            "Surrealism",
            "Clandestine",
            "Zebulon",
            "Reykjav",
            "64.135",
            "21.895",
        ];
        let mut traces = words.map(|word| (word.to_owned(), word.into())).to_vec();
        traces
            .extend([&self.id, &self.sha1].map(|hash| (hash.clone(), hex::decode(hash).unwrap())));
        for version in ["original", "thumbnail", "thumbnail?size=1080"] {
            let picture = self
                .commands
                .api(
                    "GET",
                    &format!("photos/{}/{version}", self.id),
                    &Value::Null,
                )
                .await
                .body;
            traces.push((
                "its pixels".to_owned(),
                picture[picture.len() - 200..].to_vec(),
            ));
        }
        self.names.traces = traces;
    }

    /// Sends a request as the command line does, and expects success.
    pub(super) async fn command(&self, method: &str, route: &str, body: Value) -> Value {
        let answer = self.commands.api(method, route, &body).await;
        assert!(answer.status < 300, "{method} {route}: {}", answer.json());
        answer.json()
    }

    pub(super) async fn change(&self, change: Value) -> Value {
        self.command("PATCH", &format!("photos/{}", self.id), change)
            .await
    }

    /// A kind that is not named here is the scope of a token.
    pub(super) async fn caller(&self, kind: &str) -> Sender {
        let stranger = Sender(self.network.clone(), None);
        let cookie = async |route: &str, body: Value| {
            let answer = stranger.api("POST", route, &body).await;
            let cookie = answer.headers[header::SET_COOKIE].to_str().unwrap();
            (header::COOKIE, cookie.split(';').next().unwrap().to_owned())
        };
        let credentials = match kind {
            "stranger" => return stranger.clone(),
            "window" => {
                return Sender(
                    crate::router(&self.library.without_hidden(), Access::Local),
                    None,
                );
            }
            "visitor" => {
                cookie(
                    "visits",
                    json!({ "secret": self.link_secret, "password": PASSWORD }),
                )
                .await
            }
            "password" => cookie("session", json!({ "password": PASSWORD })).await,
            "phone" => (
                header::AUTHORIZATION,
                format!("Bearer {}", self.phone_token),
            ),
            scope => {
                let name = hex::encode(kinfolio_environment::random::<8>());
                let made = self
                    .command("POST", "tokens", json!({ "name": name, "scope": scope }))
                    .await;
                (
                    header::AUTHORIZATION,
                    format!("Bearer {}", text(&made["token"])),
                )
            }
        };
        Sender(self.network.clone(), Some(credentials))
    }
}
