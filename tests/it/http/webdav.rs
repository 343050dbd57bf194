//! WebDAV with real clients: litmus, rclone, cadaver and davfs2.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node, Ran, ran};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::library::adjustments::{change, gradient, upload};
use crate::phones::connect;

fn rclone(node: &Node, token: &str, args: &[&str]) -> Ran {
    let mut command = Command::new("rclone");
    let url = format!("http://{}/dav/", node.api());
    command.args([
        "--config",
        "/dev/null",
        "--retries",
        "1",
        "--webdav-vendor",
        "owncloud",
        "--webdav-url",
        &url,
    ]);
    ran(command
        .env("RCLONE_WEBDAV_BEARER_TOKEN", token)
        .env("NO_PROXY", "*")
        .args(args))
    .succeeded()
}

fn total(home: &Household) -> u64 {
    home.json(["status"])["photos"].as_u64().unwrap()
}

#[test]
fn system_litmus_passes() {
    let home = Household::found();
    let node = home.serve();
    let token = connect(&home, "Phone");
    let url = format!("http://{}/dav/Inbox/", node.api());
    let said = ran(Command::new("litmus")
        .args(["--keep-going", &url, "any", &token])
        .current_dir(home.root().parent().unwrap()))
    .stdout;
    let summaries: Vec<_> = said
        .lines()
        .filter(|line| line.starts_with("<- summary"))
        .collect();
    assert!(
        summaries.len() == 5 && summaries.iter().all(|line| line.contains(" 0 failed")),
        "{said}"
    );
    eprintln!("{}", summaries.join("\n"));
    assert_eq!(total(&home), 0);
}

#[test]
fn system_rclone_sends_each_photo_once_to_any_device_and_deletes_none() {
    let [(home, one), (_other, two)] = Household::two();
    let token = connect(&home, "Phone");
    let folder = home.folder("DCIM");
    fs::create_dir_all(folder.join("Camera")).unwrap();
    let files = [
        ("Camera/Käse & Brot.jpg", gradient(10)),
        ("a.jpg", gradient(60)),
        ("b.jpg.part", gradient(110)),
        ("empty.jpg", Vec::new()),
    ];
    files
        .iter()
        .for_each(|(name, bytes)| fs::write(folder.join(name), bytes).unwrap());
    let copy = |node: &Node| {
        rclone(
            node,
            &token,
            &["copy", "-v", folder.to_str().unwrap(), ":webdav:Inbox/DCIM"],
        )
        .stderr
    };
    assert_eq!(copy(&one).matches("Copied").count(), 4);
    assert_eq!(total(&home), 2);
    assert!(!copy(&one).contains("Copied"));
    let listed = |node: &Node| {
        Client::new(node.api(), Some(&token))
            .ask("PROPFIND", "/dav/Inbox/DCIM/a.jpg", &[("depth", "0")], b"")
            .status
    };
    house::settle();
    assert_eq!(listed(&two), 207);
    let again = copy(&two);
    assert!(
        !again.contains("a.jpg") && !again.contains("Brot"),
        "{again}"
    );

    rclone(
        &one,
        &token,
        &[
            "moveto",
            ":webdav:Inbox/DCIM/b.jpg.part",
            ":webdav:Inbox/DCIM/b.jpg",
        ],
    );
    assert_eq!(total(&home), 3);
    // Another phone has one of these photos, and another photo with the same name.
    let second = Client::new(one.api(), Some(&connect(&home, "Tablet")));
    assert_eq!(
        second
            .ask("PUT", "/dav/Inbox/a.jpg", &[], &gradient(160))
            .status,
        201
    );
    assert_eq!(
        second
            .ask(
                "PUT",
                "/dav/Inbox/c.jpg",
                &[("x-oc-mtime", "4000000000")],
                &gradient(60)
            )
            .status,
        201
    );
    assert_eq!(
        second
            .ask(
                "PUT",
                "/dav/Inbox/d.jpg",
                &[("content-range", "bytes 0-999/9999")],
                &gradient(200)[..1000]
            )
            .status,
        501
    );
    assert_eq!(
        second
            .ask("PROPFIND", "/dav/Inbox/DCIM", &[("depth", "0")], b"")
            .status,
        404
    );
    rclone(&one, &token, &["purge", ":webdav:Inbox/DCIM"]);
    assert_eq!((listed(&one), total(&home)), (404, 4));
}

#[test]
fn system_the_library_is_read_as_folders_and_cannot_be_changed() {
    let home = Household::found();
    let node = home.serve();
    home.run(["phones", "on"]).succeeded();
    let token = home
        .run(["tokens", "add", "Frame", "--scope", "read"])
        .succeeded()
        .stdout;
    let ids = [10, 200].map(|blue| upload(&node.client(), "a.jpg", &gradient(blue)));
    for id in &ids {
        assert_eq!(
            change(
                &node.client(),
                id,
                &json!({ "taken_at": "2019-07-14T10:00:00" })
            )
            .status,
            200
        );
    }
    assert_eq!(
        change(
            &node.client(),
            &ids[1],
            &json!({ "add_albums": ["AC/DC"], "add_people": ["Anna"] })
        )
        .status,
        200
    );
    let to = home.folder("copy");
    rclone(
        &node,
        token.trim(),
        &["copy", ":webdav:", to.to_str().unwrap()],
    );
    let second = format!("Years/2019/2019-07/a ({}).jpg", &ids[1][..8]);
    for (path, blue) in [
        ("Years/2019/2019-07/a.jpg", 10),
        (&second, 200),
        ("Albums/AC\u{2215}DC/a.jpg", 200),
        ("People/Anna/a.jpg", 200),
    ] {
        assert!(fs::read(to.join(path)).unwrap() == gradient(blue), "{path}");
    }
    let part = node
        .client()
        .ask(
            "GET",
            "/dav/People/Anna/a.jpg",
            &[("range", "bytes=100-199")],
            b"",
        )
        .is(206);
    assert_eq!(part.body, gradient(200)[100..200]);
    for (method, path) in [
        ("DELETE", "/dav/People/Anna/a.jpg"),
        ("PUT", "/dav/Years/2019/b.jpg"),
        ("MKCOL", "/dav/Albums/New"),
    ] {
        assert_eq!(
            node.client().ask(method, path, &[], b"").status,
            403,
            "{method}"
        );
    }
    assert_eq!(
        Client::new(node.api(), Some(token.trim()))
            .ask("PUT", "/dav/Inbox/a.jpg", &[], b"a")
            .status,
        403
    );
    assert!(
        node.stranger()
            .ask("PROPFIND", "/dav/", &[], b"")
            .is(401)
            .header("www-authenticate")
            .starts_with("Basic")
    );
    assert_eq!(total(&home), 2);
}

fn write_private(path: &Path, text: &str) {
    fs::write(path, text).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o600)).unwrap();
}

#[test]
fn system_cadaver_uploads_lists_and_deletes() {
    let home = Household::found();
    let node = home.serve();
    let token = connect(&home, "Phone");
    let folder = home.folder("user");
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("a.jpg"), gradient(10)).unwrap();
    write_private(
        &folder.join(".netrc"),
        &format!("machine 127.0.0.1 login any password {token}\n"),
    );
    fs::write(folder.join("script"), "mkcol trip\nput a.jpg trip/a.jpg\nmove trip holiday\nls holiday\ndelete holiday/a.jpg\nquit\n").unwrap();
    let mut cadaver = Command::new("cadaver");
    cadaver
        .arg(format!("http://{}/dav/Inbox/", node.api()))
        .env_clear()
        .env("HOME", &folder)
        .current_dir(&folder);
    let said = ran(cadaver.stdin(fs::File::open(folder.join("script")).unwrap())).stdout;
    assert!(
        said.matches("succeeded").count() == 5 && said.contains(&gradient(10).len().to_string()),
        "{said}"
    );
    assert_eq!(total(&home), 1);
}

#[test]
fn system_davfs2_mounts_the_inbox() {
    let home = Household::found();
    let node = home.serve();
    let token = connect(&home, "Phone");
    let url = format!("http://{}/dav/", node.api());
    // davfs2 becomes a user of its own, who has to reach its cache.
    let folder = tempfile::Builder::new()
        .permissions(fs::Permissions::from_mode(0o755))
        .tempdir()
        .unwrap();
    let at = |name: &str| folder.path().join(name);
    ["mount", "cache"]
        .iter()
        .for_each(|name| fs::create_dir(at(name)).unwrap());
    fs::set_permissions(at("cache"), fs::Permissions::from_mode(0o777)).unwrap();
    write_private(
        &at("conf"),
        &format!("delay_upload 0\ncache_dir {}\n", at("cache").display()),
    );
    fs::write(at("answers"), format!("any\n{token}\n")).unwrap();
    fs::write(at("a.jpg"), gradient(10)).unwrap();
    let mut mount = Command::new("mount");
    for proxy in ["http_proxy", "https_proxy", "all_proxy"] {
        mount.env_remove(proxy);
    }
    mount
        .args([
            "-t",
            "davfs",
            "-o",
            &format!("conf={}", at("conf").display()),
            &url,
        ])
        .arg(at("mount"));
    let mounted = ran(mount.stdin(fs::File::open(at("answers")).unwrap()));
    if mounted.code != Some(0) && !mounted.stderr.contains("Mounting failed") {
        return harness::skip::because(&format!("davfs2 fails here: {}", mounted.stderr));
    }
    mounted.succeeded();
    let copied = ran(Command::new("cp")
        .arg(at("a.jpg"))
        .arg(at("mount/Inbox/a.jpg")));
    let size = fs::metadata(at("mount/Inbox/a.jpg")).map(|file| file.len());
    ran(Command::new("umount").arg(at("mount"))).succeeded();
    copied.succeeded();
    assert_eq!(size.unwrap(), gradient(10).len() as u64);
    home.finds("", 1);
    let id = home.json(["search", ""])["photos"][0]["id"].clone();
    assert!(fs::read(home.blob(id.as_str().unwrap())).unwrap() == gradient(10));
}

#[test]
fn a_file_that_grows_replaces_its_part_and_a_time_of_1980_is_not_its_date() {
    let home = Household::found();
    let node = home.serve();
    let phone = Client::new(node.api(), Some(&connect(&home, "Phone")));
    let video = [b"\x1A\x45\xDF\xA3webm".as_slice(), &[7; 9000]].concat();
    for (length, status) in [(5000, 201), (video.len(), 204)] {
        let time = [("x-oc-mtime", "330000000")];
        let answer = phone.ask("PUT", "/dav/Inbox/clip.webm", &time, &video[..length]);
        drop(answer.is(status));
    }
    let found = |query| home.json(["search", query])["photos"][0]["id"].clone();
    let id = |bytes: &[u8]| json!(hex::encode(Sha256::digest(bytes)));
    house::settle();
    assert_eq!(
        found("is:trashed"),
        id(&video[..5000]),
        "the part is in the trash"
    );
    assert_eq!(found(""), id(&video));
    assert!(found("taken:1980").is_null());
}

/// The text in UTF-8 and in both forms of UTF-16.
fn encodings(text: &str) -> [Vec<u8>; 3] {
    let wide = || [0xFEFF].into_iter().chain(text.encode_utf16());
    [
        text.into(),
        wide().flat_map(u16::to_le_bytes).collect(),
        wide().flat_map(u16::to_be_bytes).collect(),
    ]
}

#[test]
fn xml_beyond_the_limits_is_rejected_and_the_server_keeps_running() {
    let home = Household::found();
    let node = home.serve();
    let phone = Client::new(node.api(), Some(&connect(&home, "Phone")));
    let ask = |method, body: &[u8]| phone.ask(method, "/dav/Inbox/a.txt", &[("depth", "0")], body);
    let nested = "<a>".repeat(4000) + &"</a>".repeat(4000);
    let escaped = "&lt;a>".repeat(50);
    drop(ask("PUT", nested.repeat(3).as_bytes()).is(201));
    for (xml, status, reason) in [
        (nested.clone(), 400, "nested too deeply"),
        (format!("<b/>{nested}"), 400, "nested too deeply"),
        (
            format!("<!DOCTYPE a [<!ENTITY e '{nested}'>]><a>&e;</a>"),
            400,
            "DTD",
        ),
        (
            format!("<!ENTITY e '{nested}'><a>&e;</a>"),
            400,
            "well-formed",
        ),
        (format!("<a>{}</a>", "<b/>".repeat(4000)), 400, "too many"),
        (
            format!("<a xmlns='{}'/>", "n".repeat(4000)),
            400,
            "too many",
        ),
        ("<a xmlns='\">&lt;a>'/>".to_owned(), 400, "not a URI"),
        (format!("<a>{}</a>", " ".repeat(64 << 10)), 413, "too large"),
    ] {
        for body in encodings(&xml) {
            for method in ["PROPFIND", "PROPPATCH", "LOCK", "REPORT"] {
                let detail = ask(method, &body).is(status).json()["detail"].to_string();
                assert!(detail.contains(reason), "{method} {xml:.40}: {detail}");
            }
        }
    }
    // Text that looks like elements stays text when the property is read again.
    let property = format!("<prop><p xmlns='urn:x' q='\">{escaped}'>{escaped}</p></prop>");
    let update = format!("<propertyupdate xmlns='DAV:'><set>{property}</set></propertyupdate>");
    drop(ask("PROPPATCH", update.as_bytes()).is(207));
    for body in encodings("<propfind xmlns='DAV:'><prop><p xmlns='urn:x'/></prop></propfind>") {
        let found = ask("PROPFIND", &body).is(207).body;
        assert!(String::from_utf8_lossy(&found).contains("&lt;a"));
    }
    assert!(node.terminate().success());
}
