//! A folder with everything that can be wrong with a file. Each file is imported with what can be
//! read, or rejected by name with its reason; the rest goes on.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::{Command, Stdio};

use harness::library::{Household, eventually};
use harness::pictures::{png_bomb, with_broken_exif};
use serde_json::{Value, json};

/// Memory that an import may take, in kB: far below what the bomb's pixels need (2.7 GB).
const MEMORY_KB_MAX: u64 = 1_000_000;

#[test]
fn system_bad_files_do_not_stop_the_import_of_a_folder() {
    let home = Household::found();
    let samples = home.sample("samples", 2);
    let jpeg = fs::read(files(&samples).pop().unwrap()).unwrap();
    let other = fs::read(files(&samples).remove(0)).unwrap();
    let folder = home.folder("bad");
    let inner = folder.join("inner");
    fs::create_dir_all(&inner).unwrap();
    let write = |name: &[u8], bytes: &[u8]| {
        fs::write(folder.join(OsStr::from_bytes(name)), bytes).unwrap();
    };
    write(b"good.jpg", &jpeg);
    write(b"truncated.jpg", &jpeg[..jpeg.len() / 2]);
    write(b"text.jpg", b"This is no picture.");
    write(b"empty.jpg", b"");
    write(b"bomb.png", &png_bomb(30_000, 30_000));
    write(b"broken-exif.jpg", &with_broken_exif(&jpeg));
    write(b"caf\xe9 \xff.jpg", &other);
    write(b"a..\\..\\evil\n.jpg", &with_broken_exif(&other));
    symlink(&folder, inner.join("loop")).unwrap();
    symlink("/does/not/exist", inner.join("dangling.jpg")).unwrap();
    let fifo = Command::new("mkfifo")
        .arg(folder.join("pipe.jpg"))
        .status()
        .unwrap();
    assert!(fifo.success());
    fs::write(folder.join("secret.jpg"), b"\xff\xd8\xff secret").unwrap();
    fs::set_permissions(folder.join("secret.jpg"), fs::Permissions::from_mode(0o000)).unwrap();
    harness::disk::obey_file_rights();

    let mut child = home
        .command([OsStr::new("import"), "--json".as_ref(), folder.as_os_str()])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let status = format!("/proc/{}/status", child.id());
    let mut memory = 0;
    eventually("the import ends", || {
        memory = memory.max(peak_kb(&status));
        child.try_wait().unwrap()
    });
    let output = child.wait_with_output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(3), "{stderr}");
    assert!(memory < MEMORY_KB_MAX, "the import took {memory} kB");
    assert!(!stderr.contains("panicked"), "{stderr}");

    let receipt: Value = serde_json::from_slice(&output.stdout).unwrap();
    let rejected: BTreeMap<&str, &str> = receipt["rejected"]
        .as_array()
        .unwrap()
        .iter()
        .map(|file| {
            let path = file["path"].as_str().unwrap();
            (
                path.rsplit('/').next().unwrap(),
                file["reason"].as_str().unwrap(),
            )
        })
        .collect();
    let number = |name: &str| receipt[name].as_u64().unwrap();
    let sum = number("added") + number("duplicate") + rejected.len() as u64;
    assert_eq!(
        number("found"),
        sum + receipt["left_out"].as_array().unwrap().len() as u64,
        "{receipt}"
    );
    let expected = [
        ("empty.jpg", "empty"),
        ("pipe.jpg", "pipe"),
        ("loop", "loop"),
        ("dangling.jpg", "nowhere"),
        ("secret.jpg", "permission denied"),
    ];
    for (name, reason) in expected {
        let told = rejected
            .get(name)
            .unwrap_or_else(|| panic!("{name} was not rejected"));
        assert!(told.contains(reason), "{name}: {told}");
        assert!(
            stderr.contains(name),
            "{name} is not named on stderr: {stderr}"
        );
    }

    let found = home.json(["search", ""]);
    let names: BTreeMap<&str, &Value> = found["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(|photo| (photo["name"].as_str().unwrap(), photo))
        .collect();
    let record = |name: &str| {
        let photo = names
            .get(name)
            .unwrap_or_else(|| panic!("{name} is not in {:?}", names.keys()));
        home.json(["show", photo["id"].as_str().unwrap()])
    };
    for name in ["truncated.jpg", "bomb.png", "broken-exif.jpg"] {
        assert!(record(name)["warning"].is_string(), "{name} has no warning");
    }
    assert_eq!(record("text.jpg")["kind"], "file");
    assert_eq!(record("good.jpg")["warning"], Value::Null);
    record("caf\\xE9 \\xFF.jpg");
    record("a..\\\\..\\\\evil\\x0A.jpg");
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}

#[test]
fn a_missing_path_does_not_stop_the_import_of_other_paths() {
    let home = Household::found();
    let folder = home.sample("photos", 2);
    let gone = home.folder("gone");
    let ran = home
        .run([
            "import".as_ref(),
            "--json".as_ref(),
            gone.as_os_str(),
            folder.as_os_str(),
        ])
        .exited(3);
    let receipt: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(
        (&receipt["found"], &receipt["added"]),
        (&json!(3), &json!(2))
    );
    assert_eq!(receipt["rejected"][0]["path"], gone.to_str().unwrap());
    assert_eq!(receipt["rejected"][0]["reason"], "it does not exist");
}

fn files(folder: &std::path::Path) -> Vec<std::path::PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(files(&path));
        } else {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn peak_kb(status: &str) -> u64 {
    let text = fs::read_to_string(status).unwrap_or_default();
    let line = text.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    line.and_then(|rest| rest.trim().split(' ').next()?.parse().ok())
        .unwrap_or(0)
}
