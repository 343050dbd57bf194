//! The problems that are worth a notification, because somebody has to act and may not have the window open.

use kinfolio_api_types::ledger::summary::{AdviceId, Sentence, SentenceId, Tone};
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_api_types::safety::PlaceKind;
use kinfolio_api_types::words::Words;

/// The most characters of a device's name in a title.
const NAME_CHARS_MAX: usize = 40;

const DAY_SECONDS: u64 = 86_400;

/// One problem, in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// Stays the same for as long as the problem lasts, although its words may change.
    pub key: String,
    /// What is wrong.
    pub title: String,
    /// What to do.
    pub body: String,
}

/// All problems that the status shows.
pub fn of(status: &LedgerStatus, words: &Words) -> Vec<Warning> {
    let devices = status
        .members
        .iter()
        .flat_map(|member| of_device(member, words));
    let late = status
        .bucket
        .iter()
        .flat_map(|bucket| &bucket.late)
        .map(|late| Warning {
            key: format!("late:{}", late.device),
            title: words.sentence(&SentenceId::Decide.into()),
            body: words.text("notice.open"),
        });
    let others = [damage, trouble, folders, backup].map(|find| find(status, words));
    devices
        .chain(others.into_iter().flatten())
        .chain(late)
        .collect()
}

/// A text in the form that a notification's body needs on this system. Linux desktops read the body as markup, so the
/// name `Tom & <i>Ann` would lose a part, or leave the body empty. A title is plain text everywhere.
pub fn notification_body(text: &str) -> String {
    if cfg!(target_os = "linux") {
        text.replace('&', "&amp;")
            .replace('<', "&lt;")
            .replace('>', "&gt;")
    } else {
        text.to_owned()
    }
}

fn of_device(member: &MemberBody, words: &Words) -> Vec<Warning> {
    let mut name = String::from_iter(member.name.chars().take(NAME_CHARS_MAX));
    if name != member.name {
        name.push('…');
    }
    let problems = [
        ("full", member.disk_full, "device.full"),
        (
            "clock",
            member
                .clock_ahead_seconds
                .is_some_and(|seconds| seconds != 0),
            "notice.open",
        ),
        (
            "silent",
            member.pruned || member.silent_seconds >= DAY_SECONDS,
            "notice.open",
        ),
        ("device", member.trouble.is_some(), "notice.open"),
    ];
    let present = problems
        .into_iter()
        .filter(|(_, is_present, _)| *is_present);
    let warning = |(kind, _, body)| Warning {
        key: format!("{kind}:{}", member.id),
        title: words.filled(&format!("notice.{kind}"), 0, &[("device", &name)]),
        body: words.text(body),
    };
    present.map(warning).collect()
}

fn damage(status: &LedgerStatus, words: &Words) -> Option<Warning> {
    let damage = status.damage.as_ref()?;
    let sentence = Sentence {
        count: Some(damage.files),
        name: Some(damage.folder.clone()),
        ..SentenceId::Damage.into()
    };
    // Damage that spreads is worth a second notification.
    let (key, body) = if damage.many {
        ("much damage", "advice.much_damage")
    } else {
        ("damage", "notice.open")
    };
    Some(Warning {
        key: key.to_owned(),
        title: words.sentence(&sentence),
        body: words.text(body),
    })
}

fn trouble(status: &LedgerStatus, words: &Words) -> Option<Warning> {
    let summary = &status.summary;
    let is_damage = summary
        .sentences
        .iter()
        .any(|sentence| sentence.id == SentenceId::Damage);
    let advice = summary
        .advice
        .as_ref()
        .map(|advice| format!(". {}", words.advice(advice)));
    (summary.tone == Tone::Trouble && !is_damage).then(|| Warning {
        key: format!("ledger:{}", status.standing),
        title: words.text("notice.ledger"),
        body: words.status_line(summary) + &advice.unwrap_or_default(),
    })
}

fn folders(status: &LedgerStatus, words: &Words) -> Option<Warning> {
    let count = status.folder_questions;
    let id = if count == status.folders_overdue {
        SentenceId::FoldersOverdue
    } else {
        SentenceId::FoldersMissing
    };
    (count > 0).then(|| Warning {
        key: "folders".to_owned(),
        title: words.sentence(&Sentence {
            count: Some(count),
            ..id.into()
        }),
        body: words.text("notice.open"),
    })
}

/// A disk in a drawer is normal life, until photos have waited for it for days or it was not seen for months.
fn backup(status: &LedgerStatus, words: &Words) -> Option<Warning> {
    let bucket = status.bucket.as_ref()?;
    let is_overdue = status
        .overdue
        .iter()
        .any(|one| one.place.kind != PlaceKind::Device);
    let (sentence, advice) = match (status.not_backed_up_for_days, is_overdue) {
        (false, false) => return None,
        (true, _) if bucket.disconnected => (SentenceId::ConnectDisk, AdviceId::ConnectDisk),
        _ if bucket.trouble.is_some() && !bucket.disconnected => {
            (SentenceId::CheckBackup, AdviceId::Repair)
        }
        (true, _) if status.power.waits_for_network && bucket.is_cloud() => {
            (SentenceId::Metered, AdviceId::Metered)
        }
        (_, true) if !bucket.is_cloud() => (SentenceId::ConnectDisk, AdviceId::DiskOverdue),
        // The backup is catching up.
        _ => return None,
    };
    Some(Warning {
        key: "backup".to_owned(),
        title: words.sentence(&sentence.into()),
        body: words.advice(&advice.into()),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    /// The warnings of a household whose status has these fields, and whose laptop has those.
    fn warnings(fields: &Value, of_laptop: &Value, words: &Words) -> Vec<Warning> {
        let with = |mut all: Value, more: &Value| {
            all.as_object_mut()
                .unwrap()
                .extend(more.as_object().unwrap().clone());
            all
        };
        let laptop = json!({
            "id": "b", "name": "Laptop", "role": "voter", "reachable": false, "placement": "all", "silent_seconds": 0,
            "pruned": false, "disk_full": false,
        });
        let status = json!({
            "household": "Home", "device": { "id": "a", "name": "Study PC", "role": "voter" }, "height": 9, "tip": "aa",
            "pending": 0, "quorum": false, "standing": "good", "restored": false, "photos": 4,
            "scrub": { "running": false, "checked": 0, "repaired": 0, "missing": 0 }, "members": [with(laptop, of_laptop)],
        });
        let mut status: LedgerStatus = serde_json::from_value(with(status, fields)).unwrap();
        status.summary = crate::summary(&status);
        of(&status, words)
    }

    fn backup(address: &str, trouble: Option<&str>, is_for_days: bool) -> Value {
        let bucket = json!({
            "bucket": address, "encrypted": true, "votes": false, "stored": 0, "failed": 0, "waiting": 2,
            "trouble": trouble, "disconnected": trouble == Some("not connected"),
        });
        json!({ "bucket": bucket, "not_backed_up_for_days": is_for_days })
    }

    #[test]
    fn a_name_in_a_notification_is_never_read_as_markup() {
        let text = "It’s <a href=\"x\">Tom</a> & R&amp;B’s birthday\n2 photos";
        let on_linux =
            "It’s &lt;a href=\"x\"&gt;Tom&lt;/a&gt; &amp; R&amp;amp;B’s birthday\n2 photos";
        let expected = if cfg!(target_os = "linux") {
            on_linux
        } else {
            text
        };
        assert_eq!(notification_body(text), expected);
    }

    #[test]
    fn only_problems_that_need_a_person_are_warnings_and_each_has_words_in_each_language() {
        let none = json!({});
        let mut metered = backup("s3://photos", None, true);
        metered["power"] = json!({
            "on_battery": false, "metered": true, "waits_for_power": false, "waits_for_network": true, "keeps_awake": false,
        });
        let mut late = backup("s3://photos", None, false);
        late["bucket"]["late"] = json!([{ "device": "c", "name": "Old PC" }]);
        let cases = [
            (none.clone(), none.clone(), ""),
            (
                none.clone(),
                json!({ "disk_full": true }),
                "The disk of Laptop is full",
            ),
            (
                none.clone(),
                json!({ "clock_ahead_seconds": 7200 }),
                "The clock of Laptop is wrong",
            ),
            (
                none.clone(),
                json!({ "silent_seconds": 90_000 }),
                "Laptop has been offline for a while",
            ),
            (
                none.clone(),
                json!({ "trouble": "another version" }),
                "Laptop needs attention",
            ),
            (
                json!({ "standing": "removed" }),
                none.clone(),
                "Your household needs attention",
            ),
            (json!({ "standing": "healing" }), none.clone(), ""),
            (
                json!({ "folder_questions": 1 }),
                none.clone(),
                "Kinfolio cannot find one of your folders",
            ),
            (
                backup("file:///usb", Some("not connected"), false),
                none.clone(),
                "",
            ),
            (
                backup("file:///usb", Some("not connected"), true),
                none.clone(),
                "Connect the backup disk",
            ),
            (
                backup("s3://photos", Some("access denied"), true),
                none.clone(),
                "The backup has a problem",
            ),
            (backup("s3://photos", None, true), none.clone(), ""),
            (
                metered,
                none.clone(),
                "The backup waits for another network",
            ),
            (late, none.clone(), "Changes wait for your decision"),
        ];
        for (fields, of_laptop, expected) in cases {
            let titles = Vec::from_iter(
                warnings(&fields, &of_laptop, &Words::new(["en"]))
                    .into_iter()
                    .map(|one| one.title),
            );
            assert_eq!(titles.join(" | "), expected);
            for warning in warnings(&fields, &of_laptop, &Words::pseudo()) {
                let text = format!("{} {}", warning.title, warning.body).replace("Laptop", "");
                let has_english = text.contains(|letter: char| letter.is_ascii_alphabetic());
                assert!(text.contains('ж') && !has_english, "{text}");
            }
            for (language, _) in kinfolio_api_types::words::LANGUAGES {
                let all = warnings(&fields, &of_laptop, &Words::new([*language]));
                assert!(
                    all.iter()
                        .all(|one| !one.title.is_empty() && !one.body.is_empty()),
                    "{all:?}"
                );
            }
        }
    }

    #[test]
    fn damage_is_one_warning_while_it_grows_and_another_when_it_is_much() {
        let keys = |files: u64| {
            let damage =
                json!({ "damage": { "files": files, "folder": "Photos", "many": files >= 10 } });
            Vec::from_iter(
                warnings(&damage, &json!({}), &Words::new(["en"]))
                    .into_iter()
                    .map(|one| one.key),
            )
        };
        assert_eq!(
            [1, 2, 12].map(keys),
            [["damage"], ["damage"], ["much damage"]]
        );
    }
}
