//! Adds the fields that earlier versions did not write to the records of unfinished imports and uploads, so that these
//! continue after the update.

use std::path::Path;

use kinfolio_catalog::settings::Scope;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use serde_json::{Map, Value, json};

use super::old_files;

type Record = Map<String, Value>;

pub(super) fn complete_records(layout: &Layout) -> Result<()> {
    change_each(&layout.imports(), |import| {
        for option in ["download", "unpack", "in_place"] {
            import.entry(option).or_insert(json!(false));
        }
        import.entry("seen").or_insert(json!({}));
    })?;
    change_each(&layout.uploads(), |upload| {
        upload.entry("lacks_key").or_insert(json!(false));
        // Version 0.2 knew only senders with the scope `phone`.
        if upload.get("sender").is_some_and(|sender| !sender.is_null()) {
            upload.entry("scope").or_insert(json!(Scope::Phone));
        }
    })
}

/// A damaged record stays as it is, and its feature reports it.
fn change_each(folder: &Path, change: impl Fn(&mut Record)) -> Result<()> {
    for path in old_files::with_ending(folder, "json")? {
        let file = StateFile::<Record>::json(path);
        let Some(before) = file.read_if_intact()? else {
            continue;
        };
        let mut record = before.clone();
        change(&mut record);
        if record != before {
            file.write(&record)?;
        }
    }
    Ok(())
}
