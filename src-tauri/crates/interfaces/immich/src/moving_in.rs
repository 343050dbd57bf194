//! Copies the photos of one user from an Immich server, with albums, people, tags, favourites and descriptions. It only
//! reads there. In Kinfolio, people cannot stack photos, so the photos of a stack get a tag below `Stacks`.
//!
//! If the key has `asset.statistics`, the import fails when fewer photos were listed than the server counts. That can
//! happen if more than 1,000 have the same capture time, or if an old server does not list its archive. A download that
//! differs from its checksum in Immich is rejected.

use std::collections::{HashMap, HashSet};
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::{StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use jiff::tz::Offset;
use kinfolio_common::limits::{IMMICH_ANSWER_BYTES_MAX, LABEL_CHARS_MAX, TAG_PARTS_MAX};
use kinfolio_library::Origin;
use kinfolio_library::catalog::Sha1;
use kinfolio_library::import::{Download, Job};
use kinfolio_library::messages::of_imports;
use kinfolio_library::outgoing::{client_builder, reason};
use kinfolio_library::upload::Upload;
use kinfolio_library::{Library, LibraryEntry};
use reqwest::{Client, Response, StatusCode, redirect};
use ring::digest;
use serde_json::{Value, json};

/// How long the server may be silent.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Files that are downloaded at the same time.
const PARALLEL: usize = 3;

/// The videos of Live Photos are hidden. Locked photos are not available with a key.
const VISIBILITIES: [&str; 3] = ["timeline", "archive", "hidden"];

const REFUSED: &str = "Immich refuses the key: create one in its account settings with the permissions user.read, \
                       asset.read and asset.download";

const SKIPPED: &str =
    "Immich has not listed all photos with equal capture times: update it, and import again";

/// The most assets that Immich puts on a page.
const PAGE: u32 = 1000;

/// Starts the import and returns at once. Its photos get these tags and albums too.
pub fn start(library: &Library, address: &str, key: &str, labels: LibraryEntry) -> Job {
    let download = Download::begin(library.ingest());
    let server = Server::at(address, key);
    let job = download.job();
    tokio::spawn(async move {
        let copied = async { copy(&server?, &download, &labels).await }.await;
        download.end(copied.err());
    });
    job
}

struct Server {
    client: Client,
    api: String,
    key: String,
    /// Whether two pages of one search have overlapped, so that they have also skipped assets.
    has_skipped: AtomicBool,
}

impl Server {
    fn at(address: &str, key: &str) -> Result<Self, String> {
        // A redirect would carry the key to another server.
        let client = client_builder()
            .connect_timeout(TIMEOUT)
            .read_timeout(TIMEOUT)
            .redirect(redirect::Policy::none());
        let address = address
            .trim()
            .trim_end_matches('/')
            .trim_end_matches("/api");
        if !address.starts_with("http://") && !address.starts_with("https://") {
            return Err("the address of Immich has to begin with http:// or https://: copy it from the browser".to_owned());
        }
        Ok(Self {
            client: client.build().map_err(reason)?,
            api: format!("{address}/api"),
            key: key.trim().to_owned(),
            has_skipped: AtomicBool::new(false),
        })
    }

    /// A `POST` if there is a body.
    async fn ask(&self, path: &str, body: Option<&Value>) -> Result<Response, String> {
        let url = format!("{}/{path}", self.api);
        let request = match body {
            Some(body) => self
                .client
                .post(url)
                .header("content-type", "application/json")
                .body(body.to_string()),
            None => self.client.get(url),
        };
        let sent = request.header("x-api-key", &self.key).send().await;
        let response = sent.map_err(|error| {
            format!(
                "Immich does not answer ({}): check its address",
                reason(error)
            )
        })?;
        match response.status() {
            status if status.is_success() => Ok(response),
            StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => Err(REFUSED.to_owned()),
            status => Err(format!("Immich answered {status}: check its address")),
        }
    }

    async fn json(&self, path: &str, body: Option<&Value>) -> Result<Value, String> {
        let mut response = self.ask(path, body).await?;
        let mut bytes = Vec::new();
        while let Some(piece) = response.chunk().await.map_err(reason)?
            && bytes.len() < IMMICH_ANSWER_BYTES_MAX
        {
            bytes.extend(piece);
        }
        serde_json::from_slice(&bytes)
            .map_err(|_| "the answer is not from Immich: check its address".to_owned())
    }

    /// A list without which the photos can still be copied. It is empty if the key lacks the permission.
    async fn details(
        &self,
        path: &str,
        permission: &str,
        download: &Download,
    ) -> Result<Value, String> {
        match self.json(path, None).await {
            Err(error) if error == REFUSED => {
                download.note(of_imports::NOT_PERMITTED.with("permission", permission));
                Ok(Value::Null)
            }
            answer => answer,
        }
    }

    /// Calls `each` once for every asset that a search finds.
    ///
    /// Immich orders only by capture time, so assets with equal times can change places between two pages. Each request
    /// therefore asks for the first page from the last time on. Only a time that fills a whole page needs further ones.
    async fn search(
        &self,
        filter: Value,
        download: &Download,
        mut each: impl FnMut(&Value),
    ) -> Result<(), String> {
        // An older server ignores the visibility, and lists the same assets each time.
        let mut met = HashSet::new();
        for visibility in VISIBILITIES {
            let mut filter = filter.clone();
            let mut until = Timestamp::MAX;
            let mut page = 1;
            let mut on_these_pages = HashSet::new();
            loop {
                (filter["visibility"], filter["page"], filter["size"]) =
                    (visibility.into(), page.into(), PAGE.into());
                let found = &self.json("search/metadata", Some(&filter)).await?["assets"];
                list(&found["items"])
                    .filter(|asset| met.insert(text(&asset["id"])))
                    .for_each(&mut each);
                if !list(&found["items"]).all(|asset| on_these_pages.insert(text(&asset["id"]))) {
                    self.has_skipped.store(true, Ordering::Relaxed);
                }
                let has_more =
                    !found["nextPage"].is_null() && !download.is_stopped() && page <= met.len();
                let Some(last) = list(&found["items"]).last().filter(|_| has_more) else {
                    break;
                };
                match text(&last["fileCreatedAt"]).parse() {
                    Ok(time) if time < until => {
                        (until, page) = (time, 1);
                        on_these_pages.clear();
                        // The database has microseconds, and the answer only milliseconds.
                        filter["takenBefore"] = format!(
                            "{:.3}",
                            until.checked_add(Duration::from_millis(1)).unwrap_or(until)
                        )
                        .into();
                    }
                    _ => page += 1,
                }
            }
        }
        Ok(())
    }
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// As much of a name as a label can hold. Many photos get a copy, so a long one would fill the memory.
fn label(name: &str) -> String {
    name.trim().chars().take(LABEL_CHARS_MAX).collect()
}

async fn copy(server: &Server, download: &Download, labels: &LibraryEntry) -> Result<(), String> {
    let me = server.json("users/me", None).await?["id"].clone();
    let mut assets = HashMap::new();
    let mut checksums = HashMap::new();
    let everything = json!({ "withExif": true, "withPeople": true });
    // A search also finds the photos of partners.
    let mut of_partners = 0;
    let mut visible = 0;
    let add = |asset: &Value| {
        if asset["ownerId"] == me {
            visible += usize::from(asset["visibility"] != "hidden");
            assets.insert(text(&asset["id"]), entry(asset, labels));
            checksums.extend(checksum(asset).map(|sha1| (text(&asset["id"]), sha1)));
        } else {
            of_partners += 1;
            download.leave_out(
                text(&asset["originalFileName"]),
                of_imports::OF_PARTNER.into(),
            );
        }
    };
    server.search(everything, download, add).await?;
    download.note(of_imports::NOT_OFFERED.into());
    // It counts the timeline and the archive of this account.
    let total = server
        .json("assets/statistics", None)
        .await
        .unwrap_or_default()["total"]
        .as_u64();
    if total.is_none() {
        download.note(of_imports::NOT_COUNTED.into());
    }
    let unlisted = (total.unwrap_or(0) as usize).saturating_sub(visible);
    let mut albums = server.details("albums", "album.read", download).await?;
    let shared = server
        .json("albums?shared=true", None)
        .await
        .unwrap_or_default();
    let others: Vec<_> = list(&shared)
        .filter(|album| !list(&albums).any(|own| own["id"] == album["id"]))
        .cloned()
        .collect();
    albums = list(&albums).cloned().chain(others).collect();
    for album in list(&albums) {
        let name = label(&text(&album["albumName"]));
        let add = |asset: &Value| {
            assets
                .entry(text(&asset["id"]))
                .and_modify(|(_, entry)| entry.albums.push(name.clone()));
        };
        server
            .search(json!({ "albumIds": [album["id"]] }), download, add)
            .await?;
    }
    for tag in list(&server.details("tags", "tag.read", download).await?) {
        let path = text(&tag["value"]);
        let parts: Vec<_> = path.split('/').take(TAG_PARTS_MAX).map(label).collect();
        let add = |asset: &Value| {
            assets.entry(text(&asset["id"])).and_modify(|(_, entry)| {
                // The search for a tag also finds the photos of the tags below it.
                entry.tags.retain(|other| !parts.starts_with(other));
                entry.tags.extend(
                    (!entry.tags.iter().any(|other| other.starts_with(&parts)))
                        .then(|| parts.clone()),
                );
            });
        };
        server
            .search(json!({ "tagIds": [tag["id"]] }), download, add)
            .await?;
    }
    for stack in list(&server.details("stacks", "stack.read", download).await?) {
        let Some((name, _)) = assets.get(&text(&stack["primaryAssetId"])) else {
            continue;
        };
        let id: String = text(&stack["id"]).chars().take(4).collect();
        let tag = vec![
            "Stacks".to_owned(),
            label(&format!(
                "{} {id}",
                name.rsplit_once('.')
                    .map_or(name.as_str(), |(stem, _)| stem)
            )),
        ];
        for asset in list(&stack["assets"]) {
            assets
                .entry(text(&asset["id"]))
                .and_modify(|(_, entry)| entry.tags.push(tag.clone()));
        }
    }
    download.found(unlisted.saturating_add(assets.len() + of_partners));
    let wanted = stream::iter(assets)
        .take_while(|_| std::future::ready(!download.is_stopped()))
        .map(Ok);
    wanted
        .try_for_each_concurrent(PARALLEL, |(id, (name, entry))| {
            let sha1 = checksums.get(&id).copied();
            let entry = Some(entry);
            fetch(
                server,
                download,
                id,
                sha1,
                Upload {
                    entry,
                    ..Upload::new(Origin::Person, &name)
                },
            )
        })
        .await?;
    if server.has_skipped.load(Ordering::Relaxed) {
        Err(SKIPPED.to_owned())
    } else {
        Ok(())
    }
}

/// The SHA-1 of an asset's file. For a file of an external library, Immich has only a hash of its path.
fn checksum(asset: &Value) -> Option<Sha1> {
    let encoded = asset["checksum"]
        .as_str()
        .filter(|_| asset["libraryId"].is_null())?;
    BASE64_STANDARD.decode(encoded).ok()?.try_into().ok()
}

async fn fetch(
    server: &Server,
    download: &Download,
    id: String,
    sha1: Option<Sha1>,
    about: Upload,
) -> Result<(), String> {
    let response = match server.ask(&format!("assets/{id}/original"), None).await {
        Ok(response) => response,
        Err(error) => {
            download.reject(&about.name, &error);
            // One file may be missing there, but without the server the rest would fail too.
            return server.ask("server/ping", None).await.map(drop);
        }
    };
    let hash = digest::Context::new(&digest::SHA1_FOR_LEGACY_USE_ONLY);
    let bytes = stream::try_unfold(
        (response, hash),
        move |(mut response, mut hash)| async move {
            let piece = response.chunk().await;
            match piece.map_err(|error| io::Error::other(reason(error)))? {
                Some(piece) => {
                    hash.update(&piece);
                    Ok(Some((piece, (response, hash))))
                }
                // A proxy may have answered with a page of its own.
                None if sha1
                    .is_some_and(|sha1| hash.clone().finish().as_ref() != sha1.as_slice()) =>
                {
                    Err(io::Error::other("it differs from its checksum in Immich"))
                }
                None => Ok(None),
            }
        },
    );
    let added = download.add(about, bytes).await;
    added.map_err(|error| error.to_string())
}

/// The name of an asset's file, and what is known about it.
fn entry(asset: &Value, labels: &LibraryEntry) -> (String, LibraryEntry) {
    let exif = &asset["exifInfo"];
    let entry = LibraryEntry {
        archived: asset["visibility"] == "archive",
        people: list(&asset["people"])
            .map(|person| text(&person["name"]))
            .collect(),
        caption: exif["description"].as_str().map(str::to_owned),
        rating: exif["rating"].as_f64(),
        favorite: asset["isFavorite"] == true,
        taken: taken(asset),
        position: exif["latitude"].as_f64().zip(exif["longitude"].as_f64()),
        ..labels.clone()
    };
    (text(&asset["originalFileName"]), entry)
}

/// `localDateTime` is the camera's clock, written as if it showed UTC.
fn taken(asset: &Value) -> Option<String> {
    let time = |name: &str| asset[name].as_str()?.parse::<Timestamp>().ok();
    let local = time("localDateTime")?;
    let moment = time("fileCreatedAt")?;
    let offset =
        Offset::from_seconds((local.as_second() - moment.as_second()).try_into().ok()?).ok()?;
    Some(if asset["exifInfo"]["timeZone"].is_null() {
        Offset::UTC.to_datetime(local).to_string()
    } else {
        moment.display_with_offset(offset).to_string()
    })
}
