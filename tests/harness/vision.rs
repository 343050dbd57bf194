//! The real models and public pictures that `scripts/install test-system` puts into the cache.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::http::Client;
use crate::library::{Household, TIMEOUT};
use crate::tools::installed;

/// A public picture, such as `things/cat.jpg`.
#[must_use]
pub fn picture(name: &str) -> PathBuf {
    installed(&format!("test-pictures/{name}"))
}

/// One of ten pictures of one of forty people of the ORL set, both counted from 1.
#[must_use]
pub fn face(person: u32, number: u32) -> PathBuf {
    picture(&format!("faces/s{person:02}/{number:02}.jpg"))
}

/// Copies the first `count` pictures of a person into a folder, as `p1n1.jpg`, `p1n2.jpg` and so on.
///
/// # Panics
/// They cannot be copied.
pub fn copy_faces(folder: &Path, person: u32, count: u32) {
    fs::create_dir_all(folder).expect("a folder");
    for number in 1..=count {
        fs::copy(
            face(person, number),
            folder.join(format!("p{person}n{number}.jpg")),
        )
        .expect("a copy");
    }
}

/// Puts the runtime and the models of some jobs into a library's folder for models.
///
/// # Panics
/// They are not installed.
pub fn install_models(home: &Household, jobs: &[&str]) {
    let folder = home.root().join("models");
    fs::create_dir_all(&folder).expect("a folder");
    for &name in jobs.iter().chain(&["libonnxruntime.so"]) {
        if !folder.join(name).exists() {
            symlink(installed(&in_cache(name)), folder.join(name)).expect("a link");
        }
    }
    let for_windows = folder.join("onnxruntime.dll");
    if home.is_in_wine() && !for_windows.exists() {
        let bundled = crate::tools::project("target/bundled/windows/models/onnxruntime.dll");
        symlink(bundled, for_windows).expect("a link");
    }
}

/// Where the cache has a file or folder of the models.
pub(crate) fn in_cache(name: &str) -> String {
    match name.split('/').next() {
        Some(folder @ ("scenes" | "siglip2")) => format!("test-{folder}/{name}"),
        _ => format!("test-models/{name}"),
    }
}

/// The status of a job.
///
/// # Panics
/// The device does not answer.
#[must_use]
pub fn job(client: &Client, name: &str) -> Value {
    let status = client.get("/api/v1/recognition").is(200).json();
    let mut jobs = status["jobs"].as_array().into_iter().flatten();
    jobs.find(|job| job["job"] == name)
        .expect("the job")
        .clone()
}

/// Waits until a device has the findings of a job for at least `count` photos.
///
/// # Panics
/// It makes no progress.
pub fn wait_for_job(client: &Client, name: &str, count: u64) {
    let mut done = 0;
    while done < count {
        let more = crate::poll(TIMEOUT, || {
            job(client, name)["done"].as_u64().filter(|now| *now > done)
        });
        assert!(more.is_some(), "no progress: {}", job(client, name));
        done = more.unwrap_or(done);
    }
}
