//! Copies the photos of one user from an Immich server, with albums, people, tags, favourites and descriptions. It only
//! reads there. In Kinfolio, people cannot stack photos, so the photos of a stack get a tag below `Stacks`.

use std::collections::HashMap;
use std::error::Error;
use std::io;
use std::time::Duration;

use futures_util::{StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use jiff::tz::Offset;
use kinfolio_library::import::{Download, Job};
use kinfolio_library::upload::Upload;
use kinfolio_library::{Library, LibraryEntry};
use reqwest::{Client, Response, StatusCode, redirect};
use serde_json::{Value, json};

/// How long the server may be silent.
const TIMEOUT: Duration = Duration::from_secs(60);

const JSON_BYTES_MAX: usize = 256 << 20;

/// Files that are downloaded at the same time.
const PARALLEL: usize = 3;

/// The videos of Live Photos are hidden. Locked photos are not available with a key.
const VISIBILITIES: [&str; 3] = ["timeline", "archive", "hidden"];

/// Starts the import and returns at once. Its photos get these tags and albums too.
pub fn start(library: &Library, address: &str, key: &str, labels: LibraryEntry) -> Job {
    let (download, server) = (Download::begin(library.ingest()), Server::at(address, key));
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
}

impl Server {
    fn at(address: &str, key: &str) -> Result<Self, String> {
        // It fails if one is installed already.
        let _ = rustls::crypto::ring::default_provider().install_default();
        // A redirect would carry the key to another server.
        let client = Client::builder()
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
            StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => {
                Err("Immich refuses the key: create one in its account settings that may read and download".to_owned())
            }
            status => Err(format!("Immich answered {status}: check its address")),
        }
    }

    async fn json(&self, path: &str, body: Option<&Value>) -> Result<Value, String> {
        let (mut response, mut bytes) = (self.ask(path, body).await?, Vec::new());
        while let Some(piece) = response.chunk().await.map_err(reason)?
            && bytes.len() < JSON_BYTES_MAX
        {
            bytes.extend(piece);
        }
        serde_json::from_slice(&bytes)
            .map_err(|_| "the answer is not from Immich: check its address".to_owned())
    }

    /// Calls `each` for every asset that a search finds.
    async fn search(
        &self,
        mut filter: Value,
        download: &Download,
        mut each: impl FnMut(&Value),
    ) -> Result<(), String> {
        for visibility in VISIBILITIES {
            for page in 1.. {
                (filter["visibility"], filter["page"], filter["size"]) =
                    (visibility.into(), page.into(), 500.into());
                let found = self.json("search/metadata", Some(&filter)).await?;
                list(&found["assets"]["items"]).for_each(&mut each);
                if found["assets"]["nextPage"].is_null()
                    || found["assets"]["items"][0].is_null()
                    || download.is_stopped()
                {
                    break;
                }
            }
        }
        Ok(())
    }
}

/// The first cause, without the address.
fn reason(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source());
    causes.last().map(ToString::to_string).unwrap_or_default()
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

async fn copy(server: &Server, download: &Download, labels: &LibraryEntry) -> Result<(), String> {
    let me = server.json("users/me", None).await?["id"].clone();
    let mut assets = HashMap::new();
    let everything = json!({ "withExif": true, "withPeople": true });
    // A search also finds the photos of partners.
    let add = |asset: &Value| {
        assets.extend((asset["ownerId"] == me).then(|| (text(&asset["id"]), entry(asset, labels))));
    };
    server.search(everything, download, add).await?;
    let mut albums = server.json("albums", None).await?;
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
        let add = |asset: &Value| {
            assets
                .entry(text(&asset["id"]))
                .and_modify(|(_, entry)| entry.albums.push(text(&album["albumName"])));
        };
        server
            .search(json!({ "albumIds": [album["id"]] }), download, add)
            .await?;
    }
    for tag in list(&server.json("tags", None).await?) {
        let parts: Vec<_> = text(&tag["value"]).split('/').map(str::to_owned).collect();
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
    for stack in list(&server.json("stacks", None).await?) {
        let Some((name, _)) = assets.get(&text(&stack["primaryAssetId"])) else {
            continue;
        };
        let id: String = text(&stack["id"]).chars().take(4).collect();
        let tag = vec![
            "Stacks".to_owned(),
            format!(
                "{} {id}",
                name.rsplit_once('.')
                    .map_or(name.as_str(), |(stem, _)| stem)
            ),
        ];
        for asset in list(&stack["assets"]) {
            assets
                .entry(text(&asset["id"]))
                .and_modify(|(_, entry)| entry.tags.push(tag.clone()));
        }
    }
    download.found(assets.len());
    let wanted = stream::iter(assets)
        .take_while(|_| std::future::ready(!download.is_stopped()))
        .map(Ok);
    wanted
        .try_for_each_concurrent(PARALLEL, |(id, (name, entry))| {
            fetch(server, download, id, name, entry)
        })
        .await
}

async fn fetch(
    server: &Server,
    download: &Download,
    id: String,
    name: String,
    entry: LibraryEntry,
) -> Result<(), String> {
    let response = match server.ask(&format!("assets/{id}/original"), None).await {
        Ok(response) => response,
        Err(error) => {
            download.reject(&name, &error);
            // One file may be missing there, but without the server the rest would fail too.
            return server.ask("server/ping", None).await.map(drop);
        }
    };
    let bytes = stream::try_unfold(response, async |mut response| {
        let piece = response
            .chunk()
            .await
            .map_err(|error| io::Error::other(reason(error)))?;
        Ok::<_, io::Error>(piece.map(|piece: bytes::Bytes| (piece, response)))
    });
    download
        .add(
            Upload {
                entry: Some(entry),
                ..Upload::named(&name)
            },
            bytes,
        )
        .await
        .map_err(|error| error.to_string())
}

/// The name of an asset's file, and what is known about it.
fn entry(asset: &Value, labels: &LibraryEntry) -> (String, LibraryEntry) {
    let exif = &asset["exifInfo"];
    let mut entry = LibraryEntry {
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
    entry
        .tags
        .extend((asset["visibility"] == "archive").then(|| vec!["Archived".to_owned()]));
    (text(&asset["originalFileName"]), entry)
}

/// `localDateTime` is the camera's clock, written as if it showed UTC.
fn taken(asset: &Value) -> Option<String> {
    let time = |name: &str| asset[name].as_str()?.parse::<Timestamp>().ok();
    let (local, moment) = (time("localDateTime")?, time("fileCreatedAt")?);
    let offset =
        Offset::from_seconds((local.as_second() - moment.as_second()).try_into().ok()?).ok()?;
    Some(match asset["exifInfo"]["timeZone"].is_null() {
        true => Offset::UTC.to_datetime(local).to_string(),
        false => moment.display_with_offset(offset).to_string(),
    })
}
