//! Moves the progress of background work from small files into the device store.
//!
//! A damaged file is only deleted, because all of this can be found out again. A file replaces what the store has:
//! nothing else writes to the store between two attempts at this step, so the file is never the older of the two.

use std::fs;
use std::path::Path;
use std::time::UNIX_EPOCH;

use kinfolio_catalog::Height;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::layout::Layout;
use serde_json::{Value, json};

use super::{old_files, purges};

/// The files whose JSON stays as it is, each with the name of its value in the store.
const UNCHANGED: [(&str, &str); 4] = [
    ("scrub.json", "scrub"),
    ("webhooks.json", "webhooks"),
    ("versions-allowed.json", "versions-allowed"),
    ("cancelled-purge.json", purges::CANCELLED),
];

pub(super) fn move_files(layout: &Layout) -> Result<()> {
    for path in old_files::entries(layout.root())? {
        let file = path.file_name().and_then(|name| name.to_str());
        let Some(file) = file.filter(|_| path.is_file()) else {
            continue;
        };
        let read = || fs::read(&path).doing("read", &path);
        // Each further backup disk has its id after a dot, in the name of the file and in that of the value.
        let (stem, disk) = file.split_at(file.find('.').unwrap_or(file.len()));
        let unchanged = UNCHANGED.iter().find(|(old, _)| *old == file);
        let (name, value) = match (stem, unchanged) {
            (_, Some((_, name))) => {
                let value = serde_json::from_slice::<Value>(&read()?).ok();
                ((*name).to_owned(), value)
            }
            ("bucket-ledger", None) => {
                (format!("backup-progress{disk}"), progress(&path, &read()?))
            }
            ("bucket-check", None) => {
                // The file itself is the request. Without the block that the check has reached, it begins again.
                let reached = serde_json::from_slice::<Height>(&read()?).ok();
                (format!("backup-check{disk}"), Some(json!(reached)))
            }
            _ => continue,
        };
        if let Some(value) = value {
            layout.store().json::<Value>(&name).write(&value)?;
        }
        old_files::remove(layout, file)?;
    }
    Ok(())
}

/// The file's lines are the backup's name, the branch, the next segment and the next block. `None` if it is damaged.
fn progress(path: &Path, content: &[u8]) -> Option<Value> {
    let mut lines = std::str::from_utf8(content).ok()?.lines();
    let backup = lines.next()?;
    let branch = lines.next()?;
    let last_segment = lines.next()?.parse::<u64>().ok()?.checked_sub(1)?;
    let next: Height = lines.next()?.parse().ok()?;
    Some(json!({
        "backup": backup,
        "branch": branch,
        "last_segment": last_segment,
        "next": next,
        "saved_ms": modified_ms(path),
    }))
}

fn modified_ms(path: &Path) -> Option<i64> {
    let modified = fs::metadata(path).ok()?.modified().ok()?;
    i64::try_from(modified.duration_since(UNIX_EPOCH).ok()?.as_millis()).ok()
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;

    #[test]
    fn intact_files_become_values_and_damaged_ones_are_only_deleted() {
        let dir = TempDir::new().unwrap();
        let layout = Layout::new(dir.path());
        let files = [
            ("scrub.json", r#"{"since_ms": 7}"#),
            ("webhooks.json", r#"{"cut"#),
            ("bucket-ledger", "file:///backup\n"),
            ("bucket-ledger.ab", "file:///backup#ab\nfirst\n3\n12\n"),
            ("bucket-check", ""),
            ("bucket-check.ab", "5"),
        ];
        let value = |name: &str| layout.store().json::<Value>(name).read().unwrap();
        // The second round is that after a kill before any file was deleted.
        for _ in 0..2 {
            for (name, content) in files {
                fs::write(dir.path().join(name), content).unwrap();
            }
            move_files(&layout).unwrap();
            move_files(&layout).unwrap();
            for (name, _) in files {
                assert!(!dir.path().join(name).exists(), "{name}");
            }
            assert_eq!(value("scrub"), Some(json!({ "since_ms": 7 })));
            assert_eq!(value("webhooks"), None);
            assert_eq!(value("backup-progress"), None);
            let progress = value("backup-progress.ab").unwrap();
            assert_eq!(progress["backup"], "file:///backup#ab");
            assert_eq!(progress["last_segment"], 2);
            assert_eq!(progress["next"], 12);
            assert_eq!(value("backup-check"), Some(Value::Null));
            assert_eq!(value("backup-check.ab"), Some(json!(5)));
        }
    }
}
