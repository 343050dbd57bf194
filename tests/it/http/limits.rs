//! Input beyond the limits of `docs/reference/limits.md` is refused, and the server goes on.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::process::Command;

use harness::disk::Disk;
use harness::house;
use harness::http::Stream;
use harness::library::{Household, Node, ran};
use harness::pictures;
use harness::prng::Prng;
use harness::tools::project;
use serde_json::json;

use crate::library::adjustments::{change, upload};

/// A request whose body is not sent yet.
struct Announced(BufReader<Box<dyn Stream>>);

impl Announced {
    fn new(node: &Node, head: &str, length: u64) -> Self {
        let mut stream = node.stranger().connect();
        let host = node.api();
        write!(
            stream,
            "{head}\r\nhost: {host}\r\nexpect: 100-continue\r\ncontent-length: {length}\r\n\r\n"
        )
        .unwrap();
        Self(BufReader::new(stream))
    }

    /// The next status: 100 if the server asks for the body.
    fn status(&mut self) -> u16 {
        let mut lines = (&mut self.0).lines().map(Result::unwrap);
        lines
            .find_map(|line| line.strip_prefix("HTTP/1.1 ")?[..3].parse().ok())
            .unwrap()
    }
}

fn add_photo(node: &Node) -> String {
    upload(&node.client(), "a.png", &pictures::small(&mut Prng::new(1)))
}

/// The head of a guest's upload.
fn guest(node: &Node) -> String {
    let client = node.client();
    let _ = change(
        &client,
        &add_photo(node),
        &json!({ "add_albums": ["Party"] }),
    )
    .is(200);
    let address = json!({ "public_address": "https://photos.example.org" });
    let _ = client.send("PATCH", "/api/v1/household", &address).is(200);
    let link = json!({ "album": "Party", "expires": "1d", "uploads": true });
    let link = client.send("POST", "/api/v1/links", &link).is(201).json();
    let secret = link["url"].as_str().unwrap().split('#').nth(1);
    let visit = node
        .stranger()
        .send("POST", "/api/v1/visits", &json!({ "secret": secret }))
        .is(200);
    format!(
        "POST /api/v1/visits/{}/files?name=a.jpg HTTP/1.1\r\ncookie: {}",
        visit.json()["link"]["id"].as_str().unwrap(),
        visit.header("set-cookie").split(';').next().unwrap()
    )
}

/// The head of a request that continues a new tus upload, or the status of its refusal.
fn tus(node: &Node, length: u64) -> Result<String, u16> {
    let length = length.to_string();
    let headers = [
        ("tus-resumable", "1.0.0"),
        ("upload-metadata", "filename YQ=="),
        ("upload-length", &length),
    ];
    let created = node.client().ask("POST", "/api/v1/uploads", &headers, &[]);
    if created.status != 201 {
        return Err(created.status);
    }
    Ok(format!(
        "PATCH {} HTTP/1.1\r\nauthorization: Bearer {}\r\ntus-resumable: 1.0.0\r\nupload-offset: 0\r\n\
        content-type: application/offset+octet-stream",
        created.header("location"),
        node.token()
    ))
}

#[test]
fn system_uploads_at_the_same_time_cannot_count_on_the_same_space() {
    let folder = tempfile::tempdir().unwrap();
    // Nothing of this size is written.
    let Some(disk) = Disk::mount(&folder.path().join("disk"), "21g") else {
        return;
    };
    let home = Household::found_in(tempfile::tempdir().unwrap(), disk.at().join("library"));
    let node = home.serve();
    let begin = |head: &str, megabytes: u64| {
        let mut request = Announced::new(&node, head, megabytes * 1_000_000);
        (request.status(), request)
    };
    // The disk has 22.5 GB, of which one stays free.
    assert_eq!(tus(&node, 22_000_000_000), Err(507));
    let guest = guest(&node);
    let [first, second] = [(); 2].map(|()| tus(&node, 20_000_000_000).unwrap());
    let running = [
        begin(&first, 1),
        begin(&second, 1),
        begin(&guest, 1000),
        begin(&guest, 1000),
        begin(&guest, 100),
    ];
    assert_eq!(
        running.each_ref().map(|one| one.0),
        [100, 507, 100, 413, 100]
    );
    drop(running);
    house::settle();
    assert_eq!(
        begin(&second, 1).0,
        100,
        "ended uploads give their space back"
    );
}

#[test]
fn stalled_uploads_end_in_each_protocol() {
    let home = Household::found();
    let node = home.serve();
    home.run(["phones", "on"]).succeeded();
    let token = node
        .client()
        .send(
            "POST",
            "/api/v1/tokens",
            &json!({ "name": "Phone", "scope": "phone" }),
        )
        .json();
    let head =
        |request: &str, token: &str| format!("{request} HTTP/1.1\r\nauthorization: Bearer {token}");
    let phone = token["token"].as_str().unwrap();
    let heads = [
        guest(&node),
        tus(&node, 100).unwrap(),
        head("POST /api/v1/files?name=a.jpg", node.token()),
        head("PUT /dav/Inbox/a.jpg", phone),
        head("POST /api/assets", phone) + "\r\ncontent-type: multipart/form-data; boundary=b",
    ];
    for (mut request, head) in heads.map(|head| (Announced::new(&node, &head, 100), head)) {
        assert_eq!(request.status(), 100, "{head}");
        assert!(request.status() >= 400, "{head}");
    }
    assert_eq!(home.json(["status"])["photos"], 1);
}

#[test]
fn system_archives_and_databases_that_describe_too_much_are_refused_in_little_memory() {
    let home = Household::found();
    let folder = home.folder("sources");
    fs::create_dir(&folder).unwrap();
    ran(Command::new("python3")
        .arg(project("tests/it/http/limits/oversized.py"))
        .current_dir(&folder))
    .succeeded();
    let cases = [
        ("takeout-large.tgz", "100 times its size"),
        ("takeout-large.zip", "100 times its size"),
        ("takeout-header.tgz", "is too long"),
        ("takeout-name.tgz", "is too long"),
        ("takeout-deep.tgz", "64 levels of folders"),
        ("takeout-lying.zip", "larger than its archive says"),
        ("view/digikam4.db", "cannot be read"),
        ("join/digikam4.db", "too much time or memory"),
        ("value/digikam4.db", "too much time or memory"),
    ];
    fs::write(folder.join("a.png"), pictures::small(&mut Prng::new(1))).unwrap();
    let mut import = home.command(["import", "--json"]);
    import
        .args(cases.map(|case| folder.join(case.0)))
        .arg(folder.join("a.png"));
    let measure = "import resource as r, subprocess, sys; r.setrlimit(r.RLIMIT_CPU, (60, 60)); subprocess.run(sys.argv[1:]); \
        assert (kb := r.getrusage(r.RUSAGE_CHILDREN).ru_maxrss) < 300_000, kb";
    let receipt = ran(&mut in_python(measure, &import)).succeeded().json();
    assert_eq!(receipt["added"], 1, "{receipt}");
    for (name, reason) in cases {
        let mut rejected = receipt["rejected"]
            .as_array()
            .unwrap()
            .iter()
            .map(ToString::to_string);
        assert!(
            rejected.any(|one| one.contains(name) && one.contains(reason)),
            "{name}: {receipt}"
        );
    }
}

/// A script that gets `command` as its arguments.
fn in_python(script: &str, command: &Command) -> Command {
    let mut python = Command::new("python3");
    python
        .args(["-c", script])
        .arg(command.get_program())
        .args(command.get_args());
    python.envs(
        command
            .get_envs()
            .filter_map(|(name, value)| Some((name, value?))),
    );
    python
}

#[test]
fn other_details_cannot_use_up_the_memory_for_hidden_photos() {
    let home = Household::found();
    let mut files = Vec::new();
    let mut put = |name: &str, bytes: &[u8]| {
        pictures::put(&home.folder(name), bytes);
        files.push(home.folder(name));
    };
    // One text for many photos fills the memory quickly, and an album takes the rest.
    let post = json!([{
        "data": [{ "post": "word ".repeat(1990) }],
        "attachments": vec![json!({ "uri": "a" }); 6_000],
    }]);
    for number in 0..5 {
        let name = format!("your_facebook_activity/posts_{number}.json");
        put(&name, post.to_string().as_bytes());
    }
    let album = format!("Images\n{}", "z.png\n".repeat(100));
    put("iCloud Photos/Albums/A.csv", album.as_bytes());
    put(
        "iCloud Photos/Photos/Photo Details.csv",
        b"imgName,hidden\na.png,yes\n",
    );
    put(
        "iCloud Photos/Photos/a.png",
        &pictures::small(&mut Prng::new(1)),
    );
    let receipt = ran(home.command(["import", "--json"]).args(files)).succeeded();
    assert!(receipt.stdout.contains("too many details"), "{receipt:?}");
    home.finds("is:hidden type:photo", 1);
}

#[test]
fn a_track_that_is_too_large_is_kept_and_named_in_the_receipt() {
    let home = Household::found();
    let track = home.folder("year.gpx");
    fs::File::create(&track)
        .unwrap()
        .set_len((64 << 20) + 1)
        .unwrap();
    let receipt = ran(home.command(["import", "--json"]).arg(track))
        .succeeded()
        .json();
    assert_eq!(receipt["added"], 1);
    assert!(
        receipt["warned"].to_string().contains("more than 64 MB"),
        "{receipt}"
    );
}

#[test]
fn a_change_takes_a_thousand_tags_and_no_more() {
    let home = Household::found();
    let node = home.serve();
    let photo = add_photo(&node);
    let add = |count| {
        let tags: Vec<_> = (0..count).map(|n| format!("t{n}")).collect();
        change(&node.client(), &photo, &json!({ "add_tags": tags }))
    };
    let refusal = add(1001).is(422).json().to_string();
    assert!(refusal.contains("at most 1000"), "{refusal}");
    let _ = add(1000).is(200);
    home.finds("tag:t999", 1);
}

#[test]
fn system_csv_has_control_characters_in_a_file_and_none_on_a_terminal() {
    let home = Household::found();
    let node = home.serve();
    let caption = "lake\u{1b}[31m\u{9b}2Jü";
    let _ = change(
        &node.client(),
        &add_photo(&node),
        &json!({ "caption": caption }),
    )
    .is(200);
    home.finds("has:caption", 1);
    let mut search = home.command(["search", "--csv", ""]);
    assert!(ran(&mut search).succeeded().stdout.contains(caption));
    let shown = ran(&mut in_python(
        "import pty, sys; pty.spawn(sys.argv[1:])",
        &search,
    ))
    .stdout;
    assert!(shown.contains("lake\u{fffd}[31m\u{fffd}2Jü"), "{shown:?}");
}

#[test]
fn a_drop_with_too_many_files_is_refused() {
    let home = Household::found();
    let node = home.serve();
    let paths =
        json!({ "paths": Vec::from_iter((0..=200_000).map(|number| format!("e/{number}.jpg"))) });
    let plan = node.client().send("POST", "/api/v1/upload-plan", &paths);
    let form = format!(
        "--B\r\nContent-Disposition: form-data; name=\"file\"; filename=\"paths\"\r\n\r\n{paths}\r\n--B--\r\n"
    );
    let headers = [("content-type", "multipart/form-data; boundary=B")];
    let details = node
        .client()
        .ask("POST", "/api/v1/upload-details", &headers, form.as_bytes());
    for answer in [plan, details] {
        assert_eq!(answer.is(413).json()["code"], "too_many_files");
    }
}
