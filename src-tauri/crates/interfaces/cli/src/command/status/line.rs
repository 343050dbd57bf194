//! The app's status line, in English, and the lines about sharing.

use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::ledger::summary::{Sentence, Summary};
use serde_json::Value;

use crate::output::{counted, grouped, push_line, safe};

const SENTENCES: &str = include_str!("../../../../../../../ui/src/i18n/en/status-line.json");

pub(super) fn describe(summary: &Summary) -> String {
    let texts: Value = serde_json::from_str(SENTENCES).unwrap_or_default();
    let sentences = Vec::from_iter(summary.sentences.iter().map(|one| text_of(one, &texts)));
    format!("status     {}\n", sentences.join(" · "))
}

fn text_of(sentence: &Sentence, texts: &Value) -> String {
    let id = serde_json::to_value(sentence.id).unwrap_or_default();
    let entry = &texts[format!("status.{}", id.as_str().unwrap_or_default())];
    let form = if sentence.count == Some(1) {
        "one"
    } else {
        "other"
    };
    let what = Vec::from_iter(sentence.what.iter().map(|part| text_of(part, texts)));
    let text = entry.as_str().or(entry[form].as_str()).unwrap_or_default();
    // The name comes last, so that braces in it stay as they are.
    text.replace("{what}", &what.join(" and "))
        .replace("{count}", &grouped(sentence.count.unwrap_or(0)))
        .replace(
            "{name}",
            &safe(sentence.name.as_deref().unwrap_or_default()),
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_line_has_the_words_of_the_app() {
        let what = json!([{ "id": "photos", "count": 1200 }, { "id": "other_files", "count": 1 }]);
        let sentences = json!([{ "id": "only_on", "count": 1201, "name": "{count}", "what": what }, { "id": "saving" }]);
        let summary = Summary {
            sentences: serde_json::from_value(sentences).unwrap(),
            ..Summary::default()
        };
        assert_eq!(
            describe(&summary),
            "status     1,200 photos and 1 other file are only on {count} · Saving changes…\n"
        );
    }
}
