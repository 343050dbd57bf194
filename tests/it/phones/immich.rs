//! Immich's protocol: its real command line, and the calls of its mobile app as its API description gives them.

mod files;
mod free_up_space;

use std::fs;
use std::process::Command;

use harness::house;
use harness::http::{Answer, Client};
use harness::library::{Household, Node, ran};
use harness::tools::tool;
use serde_json::{Value, json};

use crate::library::adjustments::{gradient, upload};
use crate::phones::connect;

/// The fields that the description requires, by schema.
const LOGIN: &str =
    "accessToken isAdmin isOnboarded name profileImagePath shouldChangePassword userEmail userId";
const USER: &str = "avatarColor clusterGroupId createdAt deletedAt email id isAdmin license name oauthId profileChangedAt profileImagePath \
    quotaSizeInBytes quotaUsageInBytes shouldChangePassword status storageLabel updatedAt";
const PREFERENCES: &str = "albums appriseNotifications cast download emailNotifications folders memories people purchase ratings \
    recentlyAdded sharedLinks tags";
const FEATURES: &str = "configFile duplicateDetection email facialRecognition importFaces map oauth oauthAutoLaunch \
    passwordLogin reverseGeocoding search sidecar smartSearch trash";
const CONFIG: &str = "externalDomain isInitialized isOnboarded loginPageMessage mapDarkStyleUrl mapLightStyleUrl \
    oauthButtonText publicUsers trashDays userDeleteDelay";
const STORAGE: &str =
    "diskAvailable diskAvailableRaw diskSize diskSizeRaw diskUsagePercentage diskUse diskUseRaw";
const SYNC_USER: &str = "deletedAt email hasProfileImage id isAdmin name oauthId pinCode profileChangedAt \
    quotaSizeInBytes quotaUsageInBytes storageLabel";
const SYNC_ASSET: &str = "checksum createdAt deletedAt duration fileCreatedAt fileModifiedAt height id isEdited isFavorite \
    libraryId livePhotoVideoId localDateTime originalFileName ownerId stackId thumbhash type visibility width";

fn expect_fields(value: &Value, fields: &str) {
    for field in fields.split(' ') {
        assert!(value.get(field).is_some(), "{field} is missing in {value}");
    }
}

/// The newest of each type that the description of version 4 has, except those of its optional features.
const TYPES: &str = "AuthUsersV2 UsersV1 AssetsV2 AssetExifsV1 AssetEditsV1 PartnersV1 PartnerAssetsV2 PartnerAssetExifsV1 \
    AlbumsV2 AlbumUsersV1 AlbumAssetsV2 AlbumAssetExifsV1 AlbumToAssetsV1 MemoriesV2 MemoryToAssetsV2 StacksV1 \
    PartnerStacksV1 UserMetadataV1 PeopleV1 AssetFacesV3 AssetOcrV1";

/// The app. It sends no token, only the cookies that signing in has set.
pub(crate) struct App {
    client: Client,
    cookies: String,
}

impl App {
    pub(crate) fn sign_in(node: &Node, token: &str) -> Self {
        Self::at(node, &login(node, token).is(201))
    }

    fn at(node: &Node, login: &Answer) -> Self {
        let set = login
            .headers
            .iter()
            .filter(|(name, _)| name == "set-cookie");
        let cookies: Vec<_> = set
            .filter_map(|(_, value)| value.split(';').next())
            .collect();
        Self {
            client: node.stranger(),
            cookies: cookies.join("; "),
        }
    }

    fn ask(&self, method: &str, path: &str, headers: &[(&str, &str)], body: &[u8]) -> Answer {
        let headers = [headers, &[("cookie", self.cookies.as_str())]].concat();
        self.client.ask(method, path, &headers, body)
    }

    fn get(&self, path: &str) -> Answer {
        self.ask("GET", path, &[], b"")
    }

    pub(crate) fn send(&self, method: &str, path: &str, body: &Value) -> Answer {
        let json = ("content-type", "application/json; charset=utf-8");
        self.ask(method, path, &[json], body.to_string().as_bytes())
    }

    /// Asks for an album and puts an asset into it. Returns the error for that asset, or null.
    pub(crate) fn sort(&self, asset: &Value, album: &str) -> Value {
        let new = json!({ "albumName": album, "albumUsers": [], "assetIds": [] });
        let album = self.send("POST", "/api/albums", &new).is(201).json();
        assert_eq!(album["albumUsers"][0]["role"], "owner");
        let path = format!("/api/albums/{}/assets", album["id"].as_str().unwrap());
        self.send("PUT", &path, &json!({ "ids": [asset] }))
            .is(200)
            .json()[0]["error"]
            .clone()
    }
}

fn login(node: &Node, password: &str) -> Answer {
    let given = json!({ "email": "a@example.org", "password": password });
    node.stranger().send("POST", "/api/auth/login", &given)
}

pub(crate) fn send(app: &App, name: &str, photo: &[u8]) -> Answer {
    let field = |name: &str, more: &str| {
        format!("--b\r\ncontent-disposition: form-data; name=\"{name}\"{more}\r\n\r\n")
    };
    let texts = [
        ("fileCreatedAt", "2099-01-01T00:00:00.000Z"),
        ("fileModifiedAt", "2099-01-01T00:00:00.000Z"),
        ("isFavorite", "true"),
    ];
    let texts = texts
        .map(|(name, value)| format!("{}{value}\r\n", field(name, "")))
        .concat();
    let file = field("assetData", &format!("; filename=\"{name}\""));
    let body = [
        file.as_bytes(),
        photo,
        b"\r\n",
        texts.as_bytes(),
        b"--b--\r\n",
    ]
    .concat();
    app.ask(
        "POST",
        "/api/assets",
        &[("content-type", "multipart/form-data; boundary=b")],
        &body,
    )
}

/// The lines of the stream. The last one of each type in a row is confirmed.
fn stream(app: &App) -> Vec<Value> {
    let wanted = json!({ "reset": false, "types": TYPES.split(' ').collect::<Vec<_>>() });
    let text =
        String::from_utf8(app.send("POST", "/api/sync/stream", &wanted).is(200).body).unwrap();
    let lines: Vec<Value> = text
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    expect_fields(&lines[0]["data"], SYNC_USER);
    assert_eq!(lines.last().unwrap()["type"], "SyncCompleteV1");
    for run in lines.chunk_by(|one, next| one["type"] == next["type"]) {
        let acks = json!({ "acks": [run.last().unwrap()["ack"]] });
        assert_eq!(app.send("POST", "/api/sync/ack", &acks).status, 204);
    }
    lines
}

/// The assets in the stream.
fn sync(app: &App) -> Vec<Value> {
    let lines = stream(app);
    let assets = lines
        .iter()
        .filter(|line| line["type"] == "AssetV2")
        .map(|line| line["data"].clone());
    assets
        .inspect(|asset| expect_fields(asset, SYNC_ASSET))
        .collect()
}

#[test]
fn the_app_signs_in_backs_up_and_continues_at_another_device() {
    let [(home, one), (_other, two)] = Household::two();
    let old = upload(&one.client(), "old.jpg", &gradient(10));
    upload(&one.client(), "private.jpg", &gradient(60));
    let token = connect(&home, "Phone");
    let anybody = one.stranger();
    assert_eq!(
        anybody.get("/.well-known/immich").json()["api"]["endpoint"],
        "/api"
    );
    assert_eq!(anybody.get("/api/server/ping").json()["res"], "pong");
    for (topic, fields) in [
        ("version", "featureLevel major minor patch prerelease"),
        ("features", FEATURES),
        ("config", CONFIG),
    ] {
        expect_fields(
            &anybody.get(&format!("/api/server/{topic}")).is(200).json(),
            fields,
        );
    }
    assert_eq!(login(&one, &"x".repeat(100_000)).status, 413);
    assert_eq!(
        (
            login(&one, "wrong").status,
            anybody.get("/api/users/me").status
        ),
        (401, 401)
    );
    let session = login(&one, &token).is(201);
    expect_fields(&session.json(), LOGIN);
    let here = App::at(&one, &session);
    let there = App::at(&two, &session);
    assert_eq!(
        here.ask("POST", "/api/auth/validateToken", &[], b"").json()["authStatus"],
        true
    );
    for (path, fields) in [
        ("users/me", USER),
        ("users/me/preferences", PREFERENCES),
        ("server/storage", STORAGE),
    ] {
        expect_fields(&here.get(&format!("/api/{path}")).is(200).json(), fields);
    }
    assert!(sync(&here).is_empty());

    // Photos from before the switch get their SHA-1 in the background.
    house::settle();
    let sha1 = two.client().get(&format!("/api/v1/photos/{old}")).json()["sha1"].clone();
    fs::write(home.folder("old.jpg"), gradient(10)).unwrap();
    assert!(
        ran(Command::new("sha1sum").arg(home.folder("old.jpg")))
            .stdout
            .starts_with(sha1.as_str().unwrap())
    );
    let checks = json!({ "assets": [{ "id": "a", "checksum": sha1 }, { "id": "b", "checksum": "0".repeat(40) }] });
    let results = there
        .send("POST", "/api/assets/bulk-upload-check", &checks)
        .json()["results"]
        .clone();
    assert_eq!(
        (&results[0]["action"], &results[1]["action"]),
        (&json!("reject"), &json!("accept"))
    );

    let id = hex::encode(<sha2::Sha256 as sha2::Digest>::digest(gradient(110)));
    let new = send(&here, "IMG_1.JPG", &gradient(110)).is(201).json();
    assert_eq!(
        send(&here, "IMG_2.JPG", &gradient(10)).is(200).json(),
        json!({ "id": results[0]["assetId"], "status": "duplicate" })
    );
    house::settle();
    let synced = sync(&here);
    assert!(
        synced.len() == 2 && synced.iter().any(|asset| asset["id"] == new["id"]),
        "{synced:?}"
    );
    home.finds("IMG_1 is:favorite taken:<2090", 1);
    let height = one.client().get("/api/v1/ledger").json()["height"].as_u64();
    assert!(
        two.client().get("/api/v1/ledger").json()["height"].as_u64() >= height,
        "the other device follows"
    );
    assert_eq!(sync(&there), Vec::<Value>::new());

    home.run(["edit", "IMG_1.JPG", "--trash", "on"]).succeeded();
    house::settle();
    let changed = sync(&there).pop().expect("a change");
    assert!(changed["id"] == new["id"] && changed["deletedAt"].is_string());
    home.run(["purge", &id, "--yes", "--last-copy", &id])
        .succeeded();
    assert_eq!(
        send(&here, "IMG_1.JPG", &gradient(110)).json()["status"],
        "duplicate"
    );
    home.finds("", 2);

    // Without a majority, and after a new installation. The new photo has only one copy, so it is not listed.
    two.kill();
    assert_eq!(send(&here, "IMG_3.JPG", &gradient(160)).status, 201);
    assert_eq!(sync(&App::sign_in(&one, &token)).len(), 2);
}

#[test]
fn the_server_answers_as_version_4_without_its_optional_features() {
    let home = Household::found();
    let node = home.serve();
    let app = App::sign_in(&node, &connect(&home, "Phone"));
    assert_eq!(
        app.get("/api/server/version").json(),
        json!({ "major": 4, "minor": 0, "patch": 0, "prerelease": null, "featureLevel": 1 })
    );
    let public = node.stranger().get("/api/public/config").is(200).json();
    expect_fields(&public, "ffmpeg map oauth passkey passwordLogin server");
    assert_eq!(public["passwordLogin"]["enabled"], true);
    expect_fields(
        &app.get("/api/config").is(200).json(),
        "image machineLearning notifications reverseGeocoding trash user",
    );
    expect_fields(
        &app.get("/api/users/me/preferences").json()["people"],
        "enabled sidebarWeb updateStrategy",
    );

    let ids = [10, 60].map(|blue| {
        send(&app, &format!("{blue}.jpg"), &gradient(blue))
            .is(201)
            .json()["id"]
            .take()
    });
    assert!(app.sort(&ids[0], "Camera").is_null());
    let wanted = json!({ "types": ["AlbumsV3", "AlbumUsersV1"] });
    let body = app.send("POST", "/api/sync/stream", &wanted).is(200).body;
    let lines: Vec<Value> = serde_json::Deserializer::from_slice(&body)
        .into_iter()
        .map(Result::unwrap)
        .collect();
    assert_eq!(
        [&lines[0]["type"], &lines[1]["type"]],
        ["AlbumV3", "AlbumUserV1"]
    );
    assert_eq!(lines[0]["data"]["isPinned"], false);

    let search = |cursor: &Value| {
        app.send(
            "POST",
            "/api/search/metadata",
            &json!({ "size": 1, "cursor": cursor }),
        )
    };
    let first = search(&Value::Null).json()["assets"].take();
    let second = search(&first["nextCursor"]).json()["assets"].take();
    assert_ne!(first["items"][0]["id"], second["items"][0]["id"]);
    assert_eq!(
        json!([second["count"], second["nextCursor"]]),
        json!([1, null])
    );
    assert_eq!(search(&json!("next")).status, 400);
    // Version 4 changes an asset with `PATCH`, and earlier clients do with `PUT`.
    let path = format!("/api/assets/{}", ids[0].as_str().unwrap());
    assert_eq!(
        app.send("PATCH", &path, &json!({})).status,
        app.send("PUT", &path, &json!({})).status
    );
}

#[test]
fn the_history_names_the_phone_whose_app_sent_and_sorted_a_photo() {
    let home = Household::found();
    let node = home.serve();
    let app = App::sign_in(&node, &connect(&home, "Kitchen"));
    let asset = send(&app, "a.jpg", &gradient(10)).is(201).json();
    assert!(app.sort(&asset["id"], "Camera").is_null());
    house::settle();
    let client = node.client();
    let id = client.get("/api/v1/search?q=a.jpg").json()["photos"][0]["id"].take();
    let history = client
        .get(&format!("/api/v1/photos/{}/history", id.as_str().unwrap()))
        .json();
    let entries = history["entries"].as_array().unwrap();
    for (entry, what) in [(entries.first(), "added"), (entries.last(), "changed")] {
        let entry = entry.unwrap();
        assert_eq!(
            json!([entry["what"], entry["phone"]]),
            json!([what, "Kitchen"])
        );
    }
}

/// Expects that the app is told to clear its list and nothing else, and confirms that.
fn expect_reset(app: &App) {
    let wanted = json!({ "types": TYPES.split(' ').collect::<Vec<_>>() });
    let body = app.send("POST", "/api/sync/stream", &wanted).is(200).body;
    let line: Value = serde_json::from_slice(&body).unwrap();
    assert_eq!(line["type"], "SyncResetV1");
    let acks = json!({ "acks": [line["ack"]] });
    assert_eq!(app.send("POST", "/api/sync/ack", &acks).status, 204);
}

#[test]
fn the_app_is_reset_once_for_each_loss_and_then_not_told_to_delete_the_last_copy() {
    let home = Household::found();
    let mut node = home.serve();
    let token = connect(&home, "Phone");
    let session = login(&node, &token).is(201);
    let lost = hex::encode(<sha2::Sha256 as sha2::Digest>::digest(gradient(10)));
    let names = |app: &App| {
        let assets = sync(app);
        assert!(assets.iter().all(|asset| asset["deletedAt"].is_null()));
        Vec::from_iter(assets.iter().map(|asset| asset["originalFileName"].clone()))
    };
    let _ = send(&App::at(&node, &session), "kept.jpg", &gradient(60)).is(201);
    for _ in 0..2 {
        let app = App::at(&node, &session);
        assert!(send(&app, "lost.jpg", &gradient(10)).status < 300);
        assert!(names(&app).contains(&json!("lost.jpg")));
        assert!(sync(&app).is_empty(), "it is listed only once");

        fs::remove_file(home.blob(&lost)).unwrap();
        // Reading it makes the device notice the loss.
        node.client()
            .get(&format!("/api/v1/photos/{lost}/original"));
        house::settle();
        expect_reset(&app);
        assert_eq!(names(&app), ["kept.jpg"]);

        // The reset is in the ledger, not in the memory of one device.
        assert!(node.terminate().success());
        node = home.serve();
        assert!(!names(&App::at(&node, &session)).contains(&json!("lost.jpg")));
    }

    home.run(["edit", &lost, "--trash", "on"]).succeeded();
    home.run(["purge", &lost, "--yes", "--last-copy", &lost])
        .succeeded();
    // The app is not told the name of a purged photo.
    assert!(!names(&App::at(&node, &session)).contains(&json!("")));

    // A later sign-in was never reset, and hears of the confirmed purge as of any other.
    let assets = sync(&App::sign_in(&node, &token));
    let purged = assets.iter().find(|asset| asset["originalFileName"] == "");
    assert!(purged.unwrap()["deletedAt"].is_string());
}

#[test]
fn system_the_cli_uploads_a_folder_with_albums_and_skips_duplicates_on_a_second_run() {
    let home = Household::found();
    let node = home.serve();
    home.run(["phones", "on"]).succeeded();
    let token = home
        .run(["tokens", "add", "Script", "--scope", "add"])
        .succeeded()
        .stdout;
    // immich-go begins with this.
    let pause = json!({ "command": "pause", "force": true });
    let paused = Client::new(node.api(), Some(token.trim())).send(
        "PUT",
        "/api/jobs/thumbnailGeneration",
        &pause,
    );
    expect_fields(&paused.is(200).json(), "jobCounts queueStatus");
    let folder = home.folder("photos");
    for (name, blue) in [("Lake/a.jpg", 10), ("Lake/b.jpg", 60), ("Hills/a.jpg", 110)] {
        fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
        fs::write(folder.join(name), gradient(blue)).unwrap();
    }
    let run = || {
        let mut immich = Command::new(tool("immich-cli-3/node/bin/node"));
        immich
            .arg(tool("immich-cli-3/node_modules/.bin/immich"))
            .args(["upload", "--recursive", "--album", "--no-progress"])
            .arg(&folder);
        immich
            .env("IMMICH_INSTANCE_URL", format!("http://{}", node.api()))
            .env("IMMICH_API_KEY", token.trim());
        ran(immich.env("HOME", &folder)).succeeded().stdout
    };
    assert!(run().contains("Found 3 new files"));
    for (query, count) in [("album:Lake", 2), ("album:Hills", 1), ("", 3)] {
        home.finds(query, count);
    }
    let height = home.ask_node("/api/v1/ledger")["height"].clone();
    let again = run();
    assert!(
        again.contains("Found 0 new files and 3 duplicates"),
        "{again}"
    );
    assert_eq!(home.ask_node("/api/v1/ledger")["height"], height);
}

#[test]
fn system_the_app_gets_its_own_thumbnails_and_albums_and_a_websocket() {
    let home = Household::found();
    let node = home.serve();
    let [app, other] = ["Phone", "Tablet"].map(|name| App::sign_in(&node, &connect(&home, name)));
    let asset = send(&app, "IMG_1.JPG", &gradient(10)).is(201).json()["id"].clone();
    let path = format!("/api/assets/{}", asset.as_str().unwrap());
    for (size, width) in [("thumbnail", 256..1080), ("preview", 1080..1600)] {
        let path = format!("{path}/thumbnail?size={size}&edited=true");
        let picture = image::load_from_memory(&app.get(&path).is(200).body).unwrap();
        assert!(width.contains(&picture.width()), "{size}");
        assert_eq!(other.get(&path).status, 400);
    }
    // A 401 would sign it out.
    for missing in ["/api/memories", &format!("{path}/ocr")] {
        assert_eq!(app.get(missing).status, 404, "{missing}");
    }

    home.run(["edit", "IMG_1.JPG", "--add-album", "Private"])
        .succeeded();
    assert_eq!(app.sort(&asset, "Camera"), Value::Null);
    assert_eq!(app.sort(&asset, "Camera"), "duplicate");
    home.finds("album:Camera", 1);
    let lines = stream(&app);
    let kinds: Vec<_> = lines.iter().map(|line| &line["type"]).collect();
    assert_eq!(
        kinds[2..6],
        ["AlbumV2", "AlbumUserV1", "AssetV2", "AlbumToAssetV1"]
    );
    let album = &lines[2]["data"];
    expect_fields(
        album,
        "createdAt description id isActivityEnabled name order thumbnailAssetId updatedAt",
    );
    assert_eq!(
        lines[5]["data"],
        json!({ "albumId": album["id"], "assetId": asset })
    );
    assert_eq!(app.get("/api/albums").json(), json!([album]));
    assert_eq!(other.get("/api/albums").json(), json!([]));

    // Node's own client checks the handshake and the frames.
    let script = "const [url, cookie] = process.argv.slice(1), socket = new WebSocket(url, { headers: { cookie } });
        socket.onmessage = ({ data }) => data[0] == '0' ? socket.send('40') : (console.log(data), socket.close(1000));
        socket.onclose = ({ code }) => console.log(code)";
    let socket = "/api/socket.io/?EIO=4&transport=websocket";
    let url = format!("ws://{}{socket}", node.api());
    let said = ran(Command::new(tool("immich-cli-3/node/bin/node")).args([
        "-e",
        script,
        &url,
        &app.cookies,
    ]))
    .succeeded()
    .stdout;
    assert!(
        said.starts_with("40{\"sid\":") && said.ends_with("1000\n"),
        "{said}"
    );
    assert_eq!(node.stranger().get(socket).status, 401);

    home.run(["edit", "IMG_1.JPG", "--hide", "on"]).succeeded();
    assert_eq!(send(&app, "IMG_1.JPG", &gradient(10)).status, 200);
    assert_eq!(app.get(&format!("{path}/thumbnail")).status, 400);
    assert!(sync(&app).is_empty());

    let left = app.ask("POST", "/api/auth/logout", &[], b"").is(200);
    assert_eq!(App::at(&node, &left).get("/api/users/me").status, 401);
}
