//! Sends every kind of caller through every route of the router, and looks for a hidden photo in the answers.

mod household;

use std::collections::BTreeSet;
use std::io::{Cursor, Read};

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

use household::{Answer, Household, PASSWORD, Sender};

/// Those that destroy come last.
const METHODS: [&str; 7] = [
    "GET", "PROPFIND", "OPTIONS", "POST", "PATCH", "PUT", "DELETE",
];

/// Axum lists the routes of a router only in its `Debug` text.
fn routes(home: &Household) -> BTreeSet<String> {
    let text = format!("{:?}", home.network);
    let quoted = text.split('"').skip(1).step_by(2);
    let routes: BTreeSet<_> = quoted
        .filter(|path| path.starts_with('/'))
        .map(str::to_owned)
        .collect();
    let described = home.description["paths"].as_object().unwrap().keys();
    for route in described
        .map(String::as_str)
        .chain(["/dav/{*path}", "/api/sync/stream"])
    {
        assert!(routes.contains(route), "{route} is missing");
    }
    routes
}

/// The values of a parameter that lead to the photo. Empty if its example will do.
fn values(home: &Household, route: &str, name: &str) -> Vec<String> {
    let all: &[&str] = match (name, route.split('/').nth(3).unwrap_or_default()) {
        ("id", _) if !route.starts_with("/api/v1/") => &[&home.asset, &home.immich_album],
        ("id", "photos" | "visits") => &[&home.id, &home.files[0], &home.files[1]],
        ("id", "imports") => &[&home.import],
        ("link", _) => &[&home.link],
        ("height", _) if route.contains("blocks") => {
            return (0..=home.height).map(|height| height.to_string()).collect();
        }
        ("edit", _) => return home.edits.clone(),
        ("q", "search") => &[
            "",
            "is:hidden",
            "is:hidden%20OR%20-is:trashed",
            "is:duplicate",
        ],
        ("q", _) => &["rey", "sur"],
        ("since", _) => &["0"],
        ("group", _) => &["true", "false"],
        ("bbox", _) => &["-85,-180,85,180"],
        ("version", _) => &["small", "large", "screen", "download"],
        ("*path", _) => &[
            "Inbox/",
            "Inbox/surprise.jpg",
            "Years/2019/2019-07/",
            "Years/2019/2019-07/surprise.jpg",
            "Albums/Holidays/",
            "Albums/Holidays/surprise.jpg",
            "Albums/Holidays/export.zip",
            "Albums/Holidays/photo_12345678.json",
            "People/Anna/",
        ],
        _ => &[],
    };
    all.iter().map(|&value| value.to_owned()).collect()
}

fn addresses(home: &Household, route: &str, operation: &Value) -> Vec<String> {
    let declared = operation["parameters"]
        .as_array()
        .cloned()
        .unwrap_or_default();
    let in_query = declared.iter().filter(|one| one["in"] == "query");
    let in_path = route.split(['{', '}']).skip(1).step_by(2);
    let mut all = vec![format!("{route}?")];
    for name in in_path.chain(in_query.filter_map(|one| one["name"].as_str())) {
        let mut values = values(home, route, name);
        let place = format!("{{{name}}}");
        let required = declared
            .iter()
            .find(|one| one["name"] == name && one["required"] == true);
        if values.is_empty() && (required.is_some() || route.contains(&place)) {
            let example = required.map_or(&Value::Null, |one| &one["example"]);
            values.push(example.to_string().trim_matches('"').replace(' ', "%20"));
        }
        let with = |address: &String, value: &String| {
            if route.contains(&place) {
                address.replace(&place, value)
            } else {
                format!("{address}{name}={value}&")
            }
        };
        if !values.is_empty() {
            all = all
                .iter()
                .flat_map(|one| values.iter().map(|value| with(one, value)))
                .collect();
        }
    }
    all
}

/// The operation's example, aimed at the photo. Other protocols get one body with the fields of all their requests.
fn body(home: &Household, operation: &Value) -> Value {
    let mut body = operation["requestBody"]["content"]["application/json"]["example"].clone();
    let outside = home.folder.path().join("outside");
    for (field, value) in body.as_object_mut().into_iter().flatten() {
        match field.as_str() {
            "ids" | "others" => *value = json!([home.id]),
            "keep" | "before" => *value = json!(home.shown),
            "names" => *value = json!(["surprise.jpg"]),
            "path" | "to" | "bucket" => *value = json!(outside),
            "paths" => *value = json!([outside]),
            _ => {}
        }
    }
    if operation.is_null() {
        body = json!({
            "ids": [home.asset],
            "assets": [{ "id": "a", "checksum": home.sha1 }],
            "types": ["AssetsV1", "AssetsV2", "AssetExifsV1", "AlbumsV1", "AlbumToAssetsV1", "AlbumAssetsV1"],
        });
    }
    body
}

/// A file, and if it is a ZIP file, all that is in it and in the ZIP files inside.
fn unpacked(file: &[u8]) -> Vec<u8> {
    let mut all = file.to_vec();
    if let Ok(mut zip) = zip::ZipArchive::new(Cursor::new(file)) {
        for at in 0..zip.len() {
            let mut inner = Vec::new();
            zip.by_index(at).unwrap().read_to_end(&mut inner).unwrap();
            all.extend(unpacked(&inner));
        }
    }
    all
}

/// The answer, with all that it holds packed, in hex or in base64.
fn readable(answer: &Answer) -> Vec<u8> {
    let mut all = [
        format!("{:?}", answer.headers).into_bytes(),
        unpacked(&answer.body),
    ]
    .concat();
    for text in answer
        .body
        .split(|byte| *byte == b'"')
        .filter(|text| text.len() > 20)
    {
        all.extend(
            hex::decode(text)
                .or_else(|_| BASE64_STANDARD.decode(text))
                .unwrap_or_default(),
        );
    }
    all
}

/// The routes whose answers tell this caller something about the photo that was not in the request.
async fn revealing(home: &Household, caller: &Sender, methods: &[&str]) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let routes = routes(home);
    for (method, route) in methods
        .iter()
        .flat_map(|method| routes.iter().map(move |route| (*method, route)))
    {
        let described = &home.description["paths"][route];
        let operation = &described[method.to_lowercase()];
        if operation.is_null() && !described.is_null() {
            continue;
        }
        let has_body = matches!(method, "POST" | "PATCH" | "PUT");
        let body = if has_body {
            body(home, operation).to_string()
        } else {
            String::new()
        };
        let mut addresses = addresses(home, route, operation);
        if route == "/api/v1/downloads/{id}" {
            let prepared = caller
                .api("POST", "downloads", &json!({ "query": "" }))
                .await;
            addresses.extend(prepared.json()["url"].as_str().map(str::to_owned));
        }
        for address in addresses {
            let answer = caller.ask(method, &address, body.clone()).await;
            let request = format!("{address}{body}");
            let all = readable(&answer);
            let is_new = |(said, trace): &(String, Vec<u8>)| {
                !request.contains(said) && all.windows(trace.len()).any(|part| part == trace)
            };
            let names_it = [&home.id, &home.asset, "surprise.jpg"]
                .iter()
                .any(|name| address.contains(name));
            let is_served = method == "GET" && names_it && answer.status == 200;
            if is_served || home.traces.iter().any(is_new) {
                found.insert(format!("{method} {route}"));
            }
        }
    }
    found
}

#[tokio::test(flavor = "multi_thread")]
async fn the_search_for_traces_finds_a_photo_that_is_not_hidden() {
    let home = Household::new().await;
    let mut found = BTreeSet::new();
    for kind in ["read", "phone", "visitor"] {
        found.extend(revealing(&home, &home.caller(kind).await, &METHODS[..4]).await);
    }
    let reads = "search map places tags suggestions albums changes events ledger/proof ledger/blocks/{height} \
        timeline/{month} photos/{id}/thumbnail photos/{id}/face phone/uploads visits/{link}/photos/{id} \
        downloads/{id} visits/{link}/download birthdays";
    let reads = reads.split(' ').map(|route| format!("GET /api/v1/{route}"));
    let others = [
        "POST /api/v1/names",
        "POST /api/v1/photo-list",
        "PROPFIND /dav/{*path}",
        "GET /dav/{*path}",
        "POST /api/sync/stream",
        "GET /api/assets/{id}",
        "GET /api/assets/{id}/original",
    ];
    let missed: Vec<_> = reads
        .chain(others.map(str::to_owned))
        .filter(|one| !found.contains(one))
        .collect();
    assert_eq!(missed, [""; 0]);
    for file in &home.files {
        let route = format!("photos/{file}/original");
        let all = readable(
            &home
                .caller("read")
                .await
                .api("GET", &route, &Value::Null)
                .await,
        );
        let is_in =
            |(_, trace): &(String, Vec<u8>)| all.windows(trace.len()).any(|part| part == trace);
        assert!(home.traces.iter().any(is_in), "{file}");
    }
    home.library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn no_route_tells_any_caller_of_a_hidden_photo() {
    let mut found = Vec::new();
    // A caller that can change the library comes last in it.
    for kinds in [
        "stranger visitor metrics read phone add family",
        "edit",
        "password",
        "admin",
        "window",
    ] {
        let mut home = Household::new().await;
        let mut callers = Vec::new();
        for kind in kinds.split(' ') {
            callers.push((kind, home.caller(kind).await));
        }
        home.hide().await;
        // `PUT` adds another file with the photo's name, which a later search would find.
        for methods in [&METHODS[..5], &METHODS[5..]] {
            for (kind, caller) in &callers {
                let routes = revealing(&home, caller, methods).await;
                found.extend(routes.iter().map(|route| format!("{kind}: {route}")));
            }
        }
        let photo = home
            .command("GET", &format!("photos/{}", home.id), Value::Null)
            .await;
        assert_eq!(
            (&photo["hidden"], &photo["trashed"]),
            (&json!(true), &json!(false)),
            "{kinds}"
        );
        home.library.close().await;
    }
    assert_eq!(found, [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_key_needs_the_password_and_works_only_for_its_caller_until_it_is_locked() {
    let home = Household::new().await;
    let editor = home.caller("edit").await;
    let reader = home.caller("read").await;
    let phone = home.caller("family").await;
    home.change(json!({ "hidden": true })).await;
    let right = json!({ "password": PASSWORD });
    for (caller, route, body, code) in [
        (&editor, "hidden/unlock", &json!({}), "password_needed"),
        (
            &editor,
            "hidden/unlock",
            &json!({ "password": "a wrong guess" }),
            "wrong_password",
        ),
        (&reader, "hidden/unlock", &right, "insufficient_scope"),
        (&phone, "hidden/unlock", &right, "not_for_phones"),
        (&editor, "undo", &json!({}), "of_hidden_photos"),
    ] {
        assert_eq!(caller.api("POST", route, body).await.json()["code"], code);
    }
    let key = editor.api("POST", "hidden/unlock", &right).await.json();
    let preview = format!(
        "/api/v1/photos/{}/thumbnail?hidden={}",
        home.id,
        key["key"].as_str().unwrap()
    );
    let shown = editor.ask("GET", &preview, "").await;
    assert_eq!(shown.status, 200);
    assert_eq!(shown.headers["cache-control"], "no-store");
    assert_eq!(reader.ask("GET", &preview, "").await.status, 403);
    editor.api("POST", "hidden/lock", &key).await;
    assert_eq!(editor.ask("GET", &preview, "").await.status, 403);

    home.command("DELETE", "household/password", Value::Null)
        .await;
    for caller in [&phone, &editor] {
        assert_eq!(caller.api("POST", "undo", &json!({})).await.status, 403);
    }
    assert_eq!(
        home.caller("admin")
            .await
            .api("POST", "undo?share=yes", &json!({}))
            .await
            .json()["undone"],
        1
    );
    home.library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn only_admins_read_about_tokens_and_links_in_the_ledger() {
    let mut home = Household::new().await;
    for secret in ["$argon2id$", "Kitchen"] {
        home.names.traces = vec![(secret.to_owned(), secret.into())];
        let in_ledger = async |caller: &Sender| {
            let found = revealing(&home, caller, &["GET"]).await;
            found
                .iter()
                .filter(|route| route.contains("/ledger/"))
                .count()
        };
        assert_eq!(in_ledger(&home.caller("edit").await).await, 0);
        assert_eq!(in_ledger(&home.caller("admin").await).await, 2);
    }
    home.library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shared_album_stays_listed_when_all_its_photos_are_hidden() {
    let home = Household::new().await;
    home.command(
        "POST",
        "edits",
        json!({ "query": "", "change": { "hidden": true } }),
    )
    .await;
    let listed = home
        .caller("window")
        .await
        .api("GET", "albums", &Value::Null)
        .await
        .json();
    assert_eq!(listed["albums"][0]["name"], "Holidays");
    assert_eq!(listed["albums"][0]["count"], 0);
    home.library.close().await;
}
