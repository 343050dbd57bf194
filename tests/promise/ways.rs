//! The ways in. Whatever a source has is in the library afterwards, or listed with a reason.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::disk::mark_online_only;
use harness::http::{Answer, Client};
use harness::library::ran;
use harness::pictures::{heic, put, sidecar, small};
use harness::prng::Prng;
use harness::tools::{Server, free_address, project};
use serde_json::{Value, json};

use crate::step::{PlannedStep, Way};
use crate::world::{Device, World, sha256, text, until};

/// What a source has besides its pictures. None of it is imported.
const OTHERS: [&str; 4] = [
    "Thumbs.db",
    "$RECYCLE.BIN/deleted.png",
    "empty.png",
    "~1.png.xmp",
];

impl World {
    /// Brings a picture to a device. `None` if the device cannot offer that way now.
    pub fn deliver(
        &mut self,
        step: &PlannedStep,
        at: usize,
        way: Way,
        photo: usize,
    ) -> Option<String> {
        let folder = self.dir.path().join(format!("source {}", step.number));
        let mut photos = vec![photo];
        if matches!(
            way,
            Way::Folder
                | Way::Archive
                | Way::Watched
                | Way::ImmichServer
                | Way::Download
                | Way::Zip
                | Way::UploadedZip
                | Way::Scanner
        ) {
            photos.extend([1, 2].map(|nth| self.new_picture(step, nth)));
        }
        if matches!(way, Way::Export | Way::DroppedExport | Way::Catalogue) {
            let notes = self.new_picture(step, 1);
            let bytes = described(&folder, way, &self.photos[photo].bytes, step.number);
            (self.photos[notes].id, self.photos[notes].bytes) = (sha256(&bytes), bytes);
            photos.push(notes);
        }
        if way == Way::Heic {
            let undrawn = self.new_picture(step, 1);
            let bytes = heic("wrong", step.number as u64);
            put(&folder.join("first.png"), &self.photos[photo].bytes);
            put(&folder.join("second.heic"), &bytes);
            (self.photos[undrawn].id, self.photos[undrawn].bytes) = (sha256(&bytes), bytes);
            photos.push(undrawn);
        }
        self.devices[at].owes = true;
        let device = &self.devices[at];
        let bytes = photos
            .iter()
            .map(|&one| &self.photos[one].bytes[..])
            .collect::<Vec<_>>();
        match way {
            Way::Folder => expect_sum(&import(device, &source(&folder, &bytes))?, 3, &OTHERS),
            Way::Archive => {
                source(&folder, &bytes);
                ran(Command::new("tar")
                    .args(["czf", "all.tgz", "Takeout"])
                    .current_dir(&folder))
                .succeeded();
                expect_sum(&import(device, &folder.join("all.tgz"))?, 3, &OTHERS);
            }
            Way::Zip => {
                let mut command = device.home.command(["import", "--json", "--unpack"]);
                expect_sum(
                    &receipt(command.arg(zip(&folder, &bytes)), device)?,
                    3,
                    &OTHERS,
                );
            }
            Way::UploadedZip => expect_sum(&upload_zip(device, &zip(&folder, &bytes))?, 3, &OTHERS),
            Way::Export | Way::Catalogue | Way::Heic => {
                expect_sum(&import(device, &folder)?, 2, &[]);
            }
            Way::DraggedFromPhotos => {
                let id = format!("A{:07}-0000-4000-8000-000000000000", step.number);
                let library = folder.join("Photos Library.photoslibrary");
                let preview = library.join(format!("resources/derivatives/A/{id}_1_105_c.jpeg"));
                put(&library.join(format!("originals/A/{id}.png")), bytes[0]);
                put(&preview, &small(&mut Prng::new(step.number as u64)));
                expect_sum(&import(device, &preview)?, 1, &[]);
            }
            Way::DroppedExport => {
                let names = ["iCloud/Photos/a.png", "iCloud/Photos/Photo Details.csv"];
                let files =
                    Vec::from_iter(names.into_iter().zip(bytes.iter().map(|one| one.to_vec())));
                device.client().drop_folder(&files)?;
            }
            Way::Scanner => {
                // The print, its enhanced copy and its back are shown as one photo.
                for (side, bytes) in ["", "_a", "_b"].iter().zip(&bytes) {
                    put(
                        &folder.join(format!("box_{:04}{side}.png", step.number)),
                        bytes,
                    );
                }
                expect_sum(&import(device, &folder)?, 3, &[]);
            }
            Way::Download => expect_sum(&download(device, &source(&folder, &bytes))?, 3, &OTHERS),
            Way::Watched => watch(device, &source(&folder, &bytes))?,
            Way::ImmichServer => expect_sum(
                &move_in(device, &folder, &bytes)?,
                3,
                &["3.jpg", "lost.jpg"],
            ),
            Way::Form => form(device, "/api/v1/files", "file", bytes[0])?,
            Way::ImmichApp => form(with_phones(device)?, "/api/assets", "assetData", bytes[0])?,
            Way::WebDav => webdav(with_phones(device)?, step.number, bytes[0])?,
            Way::Tus => tus(device, bytes[0])?,
            Way::Guest => as_guest(device, bytes[0])?,
            Way::Program => as_program(device, step.number, bytes[0])?,
            Way::WithoutKey => without_key(device, step.number, bytes[0])?,
        }
        for photo in photos {
            let photo = &mut self.photos[photo];
            let record = device.client().get(&format!("/api/v1/photos/{}", photo.id));
            assert_eq!(
                record.status,
                200,
                "{} came by {way:?}, and is not in the library",
                photo.name()
            );
            photo.safe = true;
            if !matches!(
                way,
                Way::Watched | Way::ImmichApp | Way::WebDav | Way::Guest
            ) {
                photo.imported_on.insert(device.id.clone());
            }
        }
        Some(format!(
            "{} gets {} by {way:?}",
            device.name,
            self.photos[photo].name()
        ))
    }
}

/// The answer, unless the request was refused.
pub fn accepted(answer: Answer) -> Option<Answer> {
    (answer.status < 300).then_some(answer)
}

/// The receipt of an import that has read its source to the end.
pub fn import(device: &Device, path: &Path) -> Option<Value> {
    receipt(device.home.command(["import", "--json"]).arg(path), device)
}

/// Imports a folder in which one picture is only online. Wine does not show that mark to its programs.
fn download(device: &Device, folder: &Path) -> Option<Value> {
    mark_online_only(&folder.join("~1.png"));
    if !device.home.is_in_wine() {
        expect_sum(
            &import(device, folder)?,
            2,
            &[&OTHERS[..], &["~1.png"]].concat(),
        );
    }
    let mut command = device.home.command(["import", "--json", "--download"]);
    receipt(command.arg(folder), device)
}

pub fn receipt(command: &mut Command, device: &Device) -> Option<Value> {
    // A restored device would wait for its backup.
    let done = (device.ledger()["restored"] != true).then(|| ran(command))?;
    assert!(matches!(done.code, Some(0 | 3)), "{done:?}");
    Some(done.json())
}

/// Makes a folder with three pictures, where programs tend to overlook them.
fn source(folder: &Path, pictures: &[&[u8]]) -> std::path::PathBuf {
    let folder = folder.join("Takeout");
    for (name, bytes) in ["~1.png", "Recycled/2.png", ".picasaoriginals/3.png"]
        .iter()
        .zip(pictures)
    {
        put(&folder.join(name), bytes);
    }
    for (name, bytes) in OTHERS.iter().zip([
        b"cache".to_vec(),
        small(&mut Prng::new(0)),
        Vec::new(),
        sidecar("xmp:Rating", "0"),
    ]) {
        put(&folder.join(name), &bytes);
    }
    folder
}

/// The same as a ZIP file that is no Takeout.
fn zip(folder: &Path, pictures: &[&[u8]]) -> std::path::PathBuf {
    fs::rename(source(folder, pictures), folder.join("Trip")).unwrap();
    harness::pictures::zip(&folder.join("Trip"))
}

fn upload_zip(device: &Device, zip: &Path) -> Option<Value> {
    (device.ledger()["restored"] != true).then_some(())?;
    let job = accepted(device.client().form(
        "/api/v1/archives",
        "file",
        "a.zip",
        &fs::read(zip).unwrap(),
    ))?;
    Some(device.client().receipt(&job.json()))
}

/// Makes an export of iCloud or a library of Shotwell. Returns the file that describes the picture, which must be
/// stored too. The `number` makes it a new file.
fn described(folder: &Path, way: Way, picture: &[u8], number: usize) -> Vec<u8> {
    put(&folder.join("iCloud/Photos/a.png"), picture);
    if way != Way::Catalogue {
        let list =
            format!("imgName,deleted,viewCount\na.png,yes,0\na.png,no,{number}\n").into_bytes();
        put(&folder.join("iCloud/Photos/Photo Details.csv"), &list);
        return list;
    }
    let sql = format!(
        "CREATE TABLE PhotoTable (id, filename, title, comment, event_id, flags, rating);
        CREATE TABLE VideoTable AS SELECT * FROM PhotoTable;
        CREATE TABLE EventTable (id, name);
        INSERT INTO PhotoTable (id, filename) VALUES ({number}, '/home/nobody-here/iCloud/Photos/a.png');");
    let path = folder.join("shotwell/data/photo.db");
    harness::pictures::database(&path, &sql);
    fs::read(path).unwrap()
}

fn listed(report: &Value) -> Vec<String> {
    let files = ["left_out", "rejected"]
        .into_iter()
        .filter_map(|list| report[list].as_array())
        .flatten();
    files
        .filter(|file| !text(&file["reason"]).is_empty())
        .map(|file| text(&file["path"]))
        .collect()
}

fn expect_sum(receipt: &Value, pictures: u64, others: &[&str]) {
    let number = |name: &str| receipt[name].as_u64().unwrap();
    let listed = listed(receipt);
    assert_eq!(
        (
            number("found"),
            number("added") + number("duplicate"),
            listed.len()
        ),
        (pictures + others.len() as u64, pictures, others.len()),
        "{receipt}"
    );
    assert!(
        others.iter().all(|name| listed
            .iter()
            .any(|path| path.replace('\\', "/").ends_with(name))),
        "{receipt}"
    );
}

fn watch(device: &Device, folder: &Path) -> Option<()> {
    (device.ledger()["restored"] != true).then_some(())?;
    let switch = |option| ran(device.home.command(["import", option]).arg(folder)).succeeded();
    let status = || device.home.json(["import", "--watch"])["folders"][0].clone();
    switch("--watch");
    until("the watched folder is read", || {
        Some(status())
            .filter(|now| now["added"] == 0 || now["waiting"] != 0)
            .map(|now| now.to_string())
    });
    assert_eq!(listed(&status()).len(), OTHERS.len(), "{}", status());
    switch("--unwatch");
    Some(())
}

fn move_in(device: &Device, folder: &Path, pictures: &[&[u8]]) -> Option<Value> {
    for (number, bytes) in pictures.iter().cycle().take(4).enumerate() {
        put(&folder.join(format!("{number}.jpg")), bytes);
    }
    put(&folder.join("key"), b"right");
    let address = free_address();
    let _server = Server::start(
        Command::new("python3")
            .arg(project("tests/it/ingest/other_programs/other-libraries.py"))
            .arg("immich")
            .arg(folder)
            .arg(&address),
        &address,
    );
    let mut command = device.home.command([
        "import",
        "--json",
        "--from-immich",
        &format!("http://{address}"),
    ]);
    receipt(
        command
            .env("NO_PROXY", "*")
            .stdin(fs::File::open(folder.join("key")).unwrap()),
        device,
    )
}

fn with_phones(device: &Device) -> Option<&Device> {
    accepted(device.ask("PATCH", "/api/v1/phones", &json!({ "allowed": true }))).map(|_| device)
}

/// Connects the phone of a family member to a device.
pub fn family_phone(device: &Device, number: usize) -> Option<Client> {
    let new = json!({ "name": format!("Phone {number}"), "scope": "family" });
    let made = accepted(with_phones(device)?.ask("POST", "/api/v1/tokens", &new))?.json();
    Some(Client::new(
        device.on.as_ref()?.0.api(),
        made["token"].as_str(),
    ))
}

fn form(device: &Device, path: &str, field: &str, bytes: &[u8]) -> Option<()> {
    accepted(device.client().form(path, field, "a.png", bytes)).map(drop)
}

fn webdav(device: &Device, number: usize, bytes: &[u8]) -> Option<()> {
    let send = |name: &str, bytes| {
        accepted(
            device
                .client()
                .ask("PUT", &format!("/dav/Inbox/{name}"), &[], bytes),
        )
    };
    let other = format!("{number}.pdf");
    send(&other, b"%PDF-1.4")?;
    assert!(
        listed(&device.client().get("/api/v1/phones").json())
            .iter()
            .any(|path| path.ends_with(&other))
    );
    send(&format!("~{number}.png"), bytes).map(drop)
}

fn tus(device: &Device, bytes: &[u8]) -> Option<()> {
    let client = device.client();
    let version = ("tus-resumable", "1.0.0");
    let begun = accepted(client.ask(
        "POST",
        "/api/v1/uploads",
        &[
            version,
            ("upload-length", &bytes.len().to_string()),
            ("upload-metadata", "filename YS5wbmc="),
        ],
        &[],
    ))?;
    let headers = [
        version,
        ("content-type", "application/offset+octet-stream"),
        ("upload-offset", "0"),
    ];
    accepted(client.ask("PATCH", begun.header("location"), &headers, bytes)).map(drop)
}

fn as_program(device: &Device, number: usize, bytes: &[u8]) -> Option<()> {
    let new = json!({ "name": format!("Script {number}"), "scope": "add" });
    let made = accepted(device.ask("POST", "/api/v1/tokens", &new))?.json();
    let program = Client::new(device.on.as_ref()?.0.api(), made["token"].as_str());
    accepted(program.ask("POST", "/api/v1/files?name=a.png", &[], bytes)).map(drop)
}

/// Sends a picture with the scope `edit`, which does not open hidden photos by itself.
fn without_key(device: &Device, number: usize, bytes: &[u8]) -> Option<()> {
    let new = json!({ "name": format!("Editor {number}"), "scope": "edit" });
    let made = accepted(device.ask("POST", "/api/v1/tokens", &new))?.json();
    let editor = Client::new(device.on.as_ref()?.0.api(), made["token"].as_str());
    accepted(editor.ask("POST", "/api/v1/files?name=a.png", &[], bytes)).map(drop)
}

fn as_guest(device: &Device, bytes: &[u8]) -> Option<()> {
    device.ask("POST", "/api/v1/albums", &json!({ "name": "Party" }));
    device.ask(
        "PATCH",
        "/api/v1/household",
        &json!({ "public_address": "https://photos.example.org" }),
    );
    let link = accepted(device.ask(
        "POST",
        "/api/v1/links",
        &json!({ "album": "Party", "expires": "1d", "uploads": true }),
    ))?
    .json();
    let guest = device.on.as_ref()?.0.stranger();
    let visit = accepted(guest.send(
        "POST",
        "/api/v1/visits",
        &json!({ "secret": text(&link["url"]).split_once('#')?.1 }),
    ))?;
    let path = format!(
        "/api/v1/visits/{}/files?name=a.png",
        text(&link["link"]["id"])
    );
    accepted(guest.ask(
        "POST",
        &path,
        &[("cookie", visit.header("set-cookie").split(';').next()?)],
        bytes,
    ))?;
    device.ask(
        "DELETE",
        &format!("/api/v1/links/{}", text(&link["link"]["id"])),
        &Value::Null,
    );
    Some(())
}
