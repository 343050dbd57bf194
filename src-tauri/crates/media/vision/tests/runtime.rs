//! A damaged ONNX Runtime. This is a program of its own, because a process keeps the first library that it can load.

#![cfg(target_os = "linux")]

use std::path::PathBuf;
use std::{env, fs};

use kinfolio_vision::{Job, Models, VisionError};

#[test]
fn a_damaged_runtime_is_refused_until_it_is_replaced() {
    let caches = env::var_os("XDG_CACHE_HOME")
        .map_or_else(|| env::home_dir().unwrap().join(".cache"), PathBuf::from);
    let cache = env::var_os("KINFOLIO_CACHE").map_or(caches.join("kinfolio"), PathBuf::from);
    let library = fs::read(cache.join("test-models/libonnxruntime.so"))
        .expect("run `scripts/install test-system`");
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("libonnxruntime.so");
    let models = Models::new(vec![folder.path().into(), cache.join("test-scenes")]);

    for damaged in [
        &[][..],
        &[b'x'; 5000],
        &library[..100_000],
        &library[..library.len() / 2],
    ] {
        fs::write(&file, damaged).unwrap();
        let result = models.model(Job::Scenes);
        assert!(
            matches!(&result, Err(VisionError::Unusable { path, .. }) if *path == file),
            "{result:?}"
        );
    }
    fs::write(&file, library).unwrap();
    models.describe("red").unwrap();
}
