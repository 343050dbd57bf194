//! The status of a study PC and a laptop with 400 photos, in the situations of a family's life.

use serde_json::{Value, json};

use super::AdviceId as Do;
use super::SentenceId::*;
use super::Tone::{Good, Trouble, Waiting, Warning};
use super::*;

/// The laptop is off, unless `laptop` says otherwise. A null for `laptop` is a household of one PC.
fn summary(laptop: &Value, facts: &[Value]) -> Summary {
    let merged = |mut all: Value, more: &Value| {
        for (key, value) in more.as_object().into_iter().flatten() {
            all[key] = value.clone();
        }
        all
    };
    let member = |name: &str| {
        json!({
            "id": name, "name": name, "role": "voter", "reachable": name == "Study PC", "placement": "all",
            "height": 90, "tip": "aa", "silent_seconds": 0, "pruned": false, "disk_full": false,
        })
    };
    let other = (!laptop.is_null()).then(|| merged(member("Laptop"), laptop));
    let status = json!({
        "household": "Home", "device": { "id": "Study PC", "name": "Study PC", "role": "voter" },
        "height": 90, "tip": "aa", "pending": 0, "quorum": false, "standing": "good", "restored": false, "photos": 400,
        "scrub": { "running": false, "checked": 0, "repaired": 0, "missing": 0 },
        "members": Vec::from_iter([member("Study PC")].into_iter().chain(other)),
    });
    let status = facts.iter().fold(merged(status, &counts(0, 0, 0)), merged);
    crate::summary(&serde_json::from_value(status).unwrap())
}

fn counts(one_copy: u64, only_here: u64, lost: u64) -> Value {
    let safety =
        json!({ "photos": 400, "safe": 400 - one_copy - lost, "one_copy": one_copy, "lost": lost });
    json!({ "safety": safety, "only_here": only_here })
}

fn backup(more: &Value) -> Value {
    let mut bucket = json!({
        "bucket": "file:///usb", "encrypted": true, "votes": false, "stored": 0, "failed": 0, "waiting": 0,
        "blocks_behind": 0,
    });
    bucket
        .as_object_mut()
        .unwrap()
        .extend(more.as_object().unwrap().clone());
    json!({ "bucket": bucket })
}

fn unplugged(waiting: u64) -> Value {
    backup(
        &json!({ "disconnected": true, "trouble": "gone", "waiting": waiting, "blocks_behind": 3 }),
    )
}

fn days_later() -> Value {
    json!({ "unsafe_for_days": true, "not_backed_up_for_days": true })
}

fn off() -> Value {
    json!({})
}

fn on() -> Value {
    json!({ "reachable": true })
}

#[track_caller]
fn assert_line(laptop: &Value, facts: &[Value], tone: Tone, sentences: &[SentenceId]) {
    let summary = summary(laptop, facts);
    let ids = Vec::from_iter(summary.sentences.iter().map(|one| one.id));
    assert_eq!((summary.tone, &ids[..]), (tone, sentences));
}

#[track_caller]
fn assert_advice(laptop: &Value, facts: &[Value], tone: Tone, advice: AdviceId) {
    let summary = summary(laptop, facts);
    assert_eq!(
        (summary.tone, summary.advice.map(|one| one.id)),
        (tone, Some(advice))
    );
}

#[test]
fn a_laptop_that_is_off_and_a_disk_in_a_drawer_are_no_warning() {
    let edited = json!({ "pending": 9 });
    assert_line(&off(), &[], Good, &[Safe]);
    assert_line(
        &off(),
        &[edited.clone(), days_later()],
        Waiting,
        &[Safe, ChangesWait],
    );
    assert_line(
        &off(),
        &[edited.clone(), backup(&json!({}))],
        Good,
        &[BackedUp],
    );
    assert_line(
        &off(),
        &[edited, unplugged(0), days_later()],
        Good,
        &[Safe, DiskAway],
    );
    assert_line(&off(), &[unplugged(12)], Waiting, &[Safe, DiskAwayBehind]);
    assert_advice(&off(), &[counts(12, 12, 0)], Waiting, Do::WaitForDevice);
    assert_advice(
        &off(),
        &[counts(12, 12, 0), unplugged(12)],
        Waiting,
        Do::WaitForDisk,
    );
    let holder = json!({ "sole_originals": 12 });
    assert_line(&holder, &[counts(12, 0, 0)], Waiting, &[OnlyOn]);
}

#[test]
fn photos_that_have_waited_for_days_are_a_warning() {
    assert_line(
        &off(),
        &[unplugged(12), days_later()],
        Warning,
        &[Safe, ConnectDisk],
    );
    assert_advice(
        &off(),
        &[counts(12, 12, 0), days_later()],
        Warning,
        Do::SetUpOrTurnOn,
    );
    assert_advice(
        &off(),
        &[counts(12, 12, 0), unplugged(12), days_later()],
        Warning,
        Do::ConnectDisk,
    );
    assert_advice(
        &json!({ "sole_originals": 12 }),
        &[counts(12, 0, 0), days_later()],
        Warning,
        Do::TurnOn,
    );
}

#[test]
fn photos_that_nothing_will_copy_are_a_warning_at_once() {
    let here = counts(12, 12, 0);
    for laptop in [
        Value::Null,
        json!({ "disk_full": true }),
        json!({ "placement": "on-demand" }),
    ] {
        assert_advice(&laptop, std::slice::from_ref(&here), Warning, Do::SetUp);
    }
    for (bucket, advice) in [
        (
            json!({ "bucket": "s3://a", "trouble": "denied" }),
            Do::Repair,
        ),
        (json!({ "waiting": 12, "failed": 12 }), Do::Repair),
        (json!({ "on_library_disk": true }), Do::SameDisk),
        (
            json!({ "on_library_disk": true, "disconnected": true }),
            Do::SameDisk,
        ),
    ] {
        assert_advice(&off(), &[here.clone(), backup(&bucket)], Warning, advice);
    }
    assert_advice(
        &Value::Null,
        &[counts(12, 0, 0), unplugged(0)],
        Warning,
        Do::KeepOriginals,
    );
    assert_advice(
        &json!({ "reachable": true, "behind": "paused" }),
        &[here],
        Warning,
        Do::Resume,
    );
}

#[test]
fn only_a_copy_that_is_under_way_is_called_so() {
    let is_copying =
        |laptop, bucket| summary(&laptop, &[counts(12, 12, 0), bucket]).risks[0].copying;
    assert!(is_copying(on(), unplugged(12)));
    assert!(is_copying(off(), backup(&json!({ "waiting": 12 }))));
    assert!(!is_copying(off(), unplugged(12)));
}

#[test]
fn a_pc_that_needs_an_update_is_named_until_somebody_removes_it() {
    let older = summary(&json!({ "outdated": true }), &[]);
    assert_eq!(older.tone, Warning);
    assert_eq!(
        older.sentences,
        [Unsure.into(), UpdateOther.naming("Laptop")]
    );
    assert_eq!(older.advice, Some(Do::UpdateOther.naming("Laptop")));
    let removed = summary(&json!({ "outdated": true, "reported": "unused" }), &[]);
    assert_eq!(removed.tone, Good);
}

/// Each concern, with the line that it has while all photos are safe.
fn concerns() -> Vec<(Value, Tone, [SentenceId; 2])> {
    let disk = json!({ "kind": "disk", "id": "first", "name": "file:///usb", "overdue": true });
    let damage = |many| json!({ "damage": { "files": 3, "folder": "Photos", "many": many } });
    vec![
        (
            json!({ "standing": "healing" }),
            Waiting,
            [Counting, Repairing],
        ),
        (
            json!({ "standing": "superseded" }),
            Trouble,
            [Unsure, Superseded],
        ),
        (json!({ "standing": "removed" }), Trouble, [Unsure, Removed]),
        (json!({ "standing": "forked" }), Trouble, [Unsure, Disagree]),
        (
            backup(&json!({ "leaves_out_history": true })),
            Trouble,
            [Unsure, LeftOut],
        ),
        (json!({ "needs_update": true }), Trouble, [Safe, Update]),
        (damage(true), Trouble, [Unsure, Damage]),
        (damage(false), Warning, [Safe, Damage]),
        (
            json!({ "theft": { "removing": "Laptop", "needs_key": true, "needs_password": false } }),
            Trouble,
            [Safe, Stolen],
        ),
        (
            json!({ "access_paused": true, "theft": { "needs_key": false, "needs_password": true } }),
            Trouble,
            [Safe, OldPassword],
        ),
        (
            json!({ "access_paused": true }),
            Warning,
            [Safe, AccessPaused],
        ),
        (
            json!({ "folder_questions": 2, "folders_overdue": 1 }),
            Warning,
            [Unsure, FoldersMissing],
        ),
        (
            json!({ "folder_questions": 1, "folders_overdue": 1 }),
            Warning,
            [Unsure, FoldersOverdue],
        ),
        (
            json!({ "folders_with_trouble": 1 }),
            Warning,
            [NotSafe, FoldersTrouble],
        ),
        (
            json!({ "files_to_get_back": 6 }),
            Waiting,
            [NotSafe, FoldersComing],
        ),
        (
            backup(&json!({ "other_disk": true, "refused": "empty" })),
            Warning,
            [Safe, NewDisk],
        ),
        (
            backup(&json!({ "new_versions": 900 })),
            Warning,
            [Safe, NewVersions],
        ),
        (
            backup(&json!({ "trouble": "full" })),
            Warning,
            [Safe, CheckBackup],
        ),
        (
            backup(&json!({ "blocks_behind": 1 })),
            Waiting,
            [Safe, BackingUp],
        ),
        (
            backup(&json!({ "blocks_behind": null })),
            Waiting,
            [Safe, CheckingBackup],
        ),
        (
            json!({ "overdue": [{ "place": disk, "unsafe_originals": 0 }] }),
            Warning,
            [Safe, ConnectDisk],
        ),
        (
            json!({ "indexing": { "done": 1, "of": 4 } }),
            Waiting,
            [Safe, Indexing],
        ),
        (
            json!({ "proving": { "height": 1, "of": 4 }, "access_paused": true }),
            Waiting,
            [Counting, CatchingUp],
        ),
        (json!({ "coming": 30 }), Waiting, [Safe, Downloading]),
        (
            json!({ "held_changes": 2, "unshared_changes": 1 }),
            Warning,
            [Safe, Decide],
        ),
        (json!({ "deleted_files": 2 }), Warning, [Safe, Deleted]),
        (
            json!({ "pending": 1, "quorum": true }),
            Waiting,
            [Safe, Saving],
        ),
        (json!({ "restored": true }), Good, [Safe, Restored]),
    ]
}

#[test]
fn the_first_words_are_about_the_photos_and_a_concern_follows() {
    for (facts, tone, line) in concerns() {
        assert_line(&off(), &[facts], tone, &line);
    }
    assert_line(
        &Value::Null,
        &[json!({ "standing": "healing" })],
        Trouble,
        &[Unsure, Copied],
    );
    assert_line(
        &json!({ "reachable": true, "tip": "bb" }),
        &[],
        Trouble,
        &[Unsure, Disagree],
    );
    assert_line(
        &json!({ "reachable": true, "height": 92 }),
        &[],
        Good,
        &[Safe],
    );
    assert_line(
        &json!({ "reachable": true, "height": 900 }),
        &[],
        Waiting,
        &[Safe, CatchingUp],
    );
    assert_line(&off(), &[json!({ "safety": null })], Waiting, &[Counting]);
    let looking = json!({ "read_only": true, "coming": 2 });
    assert_line(
        &off(),
        &[counts(5, 5, 2), looking],
        Waiting,
        &[InBackup, ReadOnly, Downloading],
    );
}

#[test]
fn no_concern_hides_photos_that_are_at_risk() {
    for (facts, ..) in concerns() {
        for at_risk in [counts(12, 12, 0), counts(0, 0, 2)] {
            let summary = summary(&off(), &[facts.clone(), at_risk]);
            assert!(
                ![Safe, BackedUp, InFolders, Empty].contains(&summary.sentences[0].id),
                "{facts}"
            );
            assert!(summary.tone != Good && summary.risks.len() == 1, "{facts}");
        }
    }
}

#[test]
fn photos_in_folders_need_a_backup_and_are_not_called_safe() {
    let in_place = |backed_up: u64| json!({ "in_place": 12, "in_place_backed_up": backed_up });
    let with = |backed_up, bucket| [counts(12, 0, 0), in_place(backed_up), bucket];
    assert_advice(&off(), &with(0, json!({})), Warning, Do::SetUpForFolders);
    assert_advice(
        &off(),
        &with(0, backup(&json!({ "waiting": 3 }))),
        Waiting,
        Do::BackingUpFolders,
    );
    assert_advice(
        &off(),
        &with(0, backup(&json!({}))),
        Warning,
        Do::FoldersAndOtherPc,
    );
    assert_advice(&off(), &with(9, unplugged(3)), Waiting, Do::WaitForDisk);
    assert_line(&off(), &with(12, backup(&json!({}))), Good, &[InFolders]);
}

#[test]
fn photos_in_folders_count_beside_the_others_that_have_one_copy() {
    let in_place = json!({ "in_place": 5, "in_place_backed_up": 0 });
    let sentence = &summary(&off(), &[counts(9, 4, 0), in_place]).sentences[0];
    assert_eq!((sentence.id, sentence.count), (OneCopy, Some(9)));
}

#[test]
fn documents_are_counted_apart_and_a_whole_library_gets_no_number() {
    let subject = |count, files: u64| {
        let summary = summary(
            &off(),
            &[counts(count, count, 0), json!({ "other_files": files })],
        );
        Vec::from_iter(
            summary.sentences[0]
                .what
                .iter()
                .map(|part| (part.id, part.count)),
        )
    };
    assert_eq!(subject(7, 2), [(Photos, Some(5)), (OtherFiles, Some(2))]);
    assert_eq!(subject(7, 7), [(Files, Some(7))]);
    assert_eq!(subject(400, 2), [(AllPhotos, None)]);
}
