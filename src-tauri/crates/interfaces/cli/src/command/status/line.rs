//! The app's status line, in English, and the lines about sharing.

use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::ledger::summary::Summary;
use kinfolio_api_types::words::Words;

use crate::output::{counted, push_line, safe};

pub(super) fn describe(summary: &Summary) -> String {
    format!(
        "status     {}\n",
        safe(&Words::new(["en"]).status_line(summary))
    )
}

/// The lines about what other people see, or would see.
pub(super) fn describe_sharing(status: &LedgerStatus) -> String {
    let mut text = String::new();
    if status.held_changes > 0 {
        let count = counted(status.held_changes, "change waits", "changes wait");
        push_line!(text, "held       {count} for a person: run `kinfolio held`");
    }
    if status.links_to_clean > 0 {
        let count = counted(status.links_to_clean, "link has", "links have");
        push_line!(
            text,
            "links      {count} files that are still to be deleted: run `kinfolio links`"
        );
    }
    text
}
