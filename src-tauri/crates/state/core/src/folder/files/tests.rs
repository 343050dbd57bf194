//! Both kinds of file, when they are cut, damaged, empty, read-only, from a later version, or on a full disk.

use std::fs;
use std::path::Path;

use harness::disk::{Disk, fill};
use serde::{Deserialize, Serialize};
use tempfile::TempDir;

use super::{AppendLog, Cursor, StateFile};
use crate::error::Code;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Progress {
    height: u64,
}

const OLD: Progress = Progress { height: 7 };

/// The log, its records, and whether it has reported a loss.
fn open(path: &Path) -> (AppendLog, Vec<String>, bool) {
    let mut records = Vec::new();
    let mut is_lost = false;
    let take = |record: &[u8]| records.push(String::from_utf8_lossy(record).into_owned());
    let log = AppendLog::open(path.to_owned(), take, || {
        is_lost = true;
        Ok(())
    })
    .unwrap();
    (log, records, is_lost)
}

#[test]
fn a_state_file_that_cannot_be_used_is_named_and_left_alone() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("new/progress.json");
    let file = StateFile::json(path.clone());
    assert_eq!(file.read().unwrap(), None);
    file.write(&OLD).unwrap();
    let whole = fs::read(&path).unwrap();
    let cut = (0..whole.len()).map(|length| &whole[..length]);
    for bad in cut.chain([&[0; 20][..], br#"{"height": {"of a later": "version"}}"#]) {
        fs::write(&path, bad).unwrap();
        assert!(
            file.read()
                .unwrap_err()
                .to_string()
                .contains("progress.json is damaged")
        );
        assert_eq!(
            (file.read_if_intact().unwrap(), file.read_cache()),
            (None, None)
        );
        assert_eq!(fs::read(&path).unwrap(), bad);
    }
    fs::write(&path, r#"{"height": 7, "of a later": "version"}"#).unwrap();
    assert_eq!(file.read().unwrap(), Some(OLD));
}

#[test]
fn text_and_binary_files_that_cannot_be_decoded_are_reported_too() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("state");
    let binary = StateFile::binary(path.clone());
    binary.write(&u64::MAX).unwrap();
    assert_eq!(binary.read().unwrap(), Some(u64::MAX));
    assert!(StateFile::text(path.clone()).read().is_err());
    let whole = fs::read(&path).unwrap();
    for length in 0..whole.len() {
        fs::write(&path, &whole[..length]).unwrap();
        assert!(binary.read().is_err(), "{length}");
    }
}

#[test]
fn a_damaged_or_truncated_log_keeps_its_intact_records_and_stays_writable() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("log");
    let all = ["one", "two", "six"];
    open(&path).0.append(all).unwrap();
    let whole = fs::read(&path).unwrap();
    for at in 0..whole.len() {
        let mut flipped = whole.clone();
        flipped[at] ^= 1;
        let before = at.saturating_sub(8) / 11;
        let mut others = all.to_vec();
        // Any generation is as good as another.
        if at >= 8 {
            others.remove(before);
        }
        for (bytes, kept) in [(&whole[..at], &all[..before]), (&flipped[..], &others[..])] {
            fs::write(&path, bytes).unwrap();
            let (mut log, records, is_lost) = open(&path);
            assert_eq!(records, kept, "at {at}");
            assert_eq!(is_lost, bytes.len() != 8 + 11 * kept.len(), "at {at}");
            log.append(["new"]).unwrap();
            assert_eq!(open(&path).1, [kept, &["new"]].concat());
        }
    }
}

#[test]
fn a_log_that_is_cut_while_it_is_open_keeps_later_records() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("log");
    let mut log = open(&path).0;
    log.append(["one", "two"]).unwrap();
    fs::write(&path, "").unwrap();
    log.append(["six"]).unwrap();
    let (_, records, is_lost) = open(&path);
    assert!(records == ["six"] && is_lost, "{records:?}");
}

#[test]
fn a_log_keeps_records_of_a_later_version_and_tells_readers_when_records_have_gone() {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("log");
    open(&path).0.append(["unknown"]).unwrap();
    let mut log = AppendLog::open(path, |_| (), || Ok(())).unwrap();
    log.append(["known"]).unwrap();
    let (mut cursor, frames, _) = log.after(Cursor::default(), 1000).unwrap();
    assert_eq!(AppendLog::records(&frames).0, [&b"unknown"[..], b"known"]);
    cursor.offset += frames.len() as u64;
    assert!(log.after(cursor, 1000).unwrap().1.is_empty());
    log.replace(["another", "other"]).unwrap();
    assert_eq!(
        AppendLog::records(&log.after(cursor, 1000).unwrap().1)
            .0
            .len(),
        2
    );
}

#[test]
fn system_a_full_or_read_only_disk_is_reported_and_loses_nothing() {
    let folder = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&folder.path().join("disk"), "64k") else {
        return;
    };
    let file = StateFile::json(disk.at().join("progress"));
    let path = disk.at().join("log");
    let mut log = open(&path).0;
    file.write(&OLD).unwrap();
    log.append(["one"]).unwrap();
    let errors = |log: &mut AppendLog| {
        [
            file.write(&Progress { height: 8 }),
            log.append(["refused"; 5000]),
            log.replace(["refused"]),
        ]
        .map(Result::unwrap_err)
    };
    fill(&disk.at().join("films"), 0);
    assert_eq!(
        errors(&mut log).map(|error| error.code()),
        [Code::DiskFull; 3]
    );
    disk.grow("1m");
    log.append(["two"]).unwrap();
    disk.make_read_only();
    for error in errors(&mut log) {
        assert!(
            error.to_string().contains("Read-only file system"),
            "{error}"
        );
    }
    assert_eq!(file.read().unwrap(), Some(OLD));
    assert_eq!(open(&path).1, ["one", "two"]);
}

/// A restore locks its folder, and then opens it as a library.
#[cfg(unix)]
#[test]
fn a_library_can_be_locked_again_while_programs_start() {
    let folder = TempDir::new().unwrap();
    let layout = crate::folder::layout::Layout::new(folder.path());
    harness::tools::while_programs_start(|| {
        for _ in 0..20_000 {
            super::lock(&layout).unwrap();
        }
    });
}
