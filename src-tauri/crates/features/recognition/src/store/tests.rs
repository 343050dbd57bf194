//! The store of findings, on a real disk.

use std::fs;

use super::{Cursor, FileHash, Findings, Job, ModelId, Record, Store, decode};

fn record(photo: u8, model: u8, ms: i64) -> Record {
    Record {
        photo: FileHash([photo; 32]),
        job: Job::Text,
        model: ModelId([model; 8]),
        turns: 0,
        attempt: 0,
        made: (ms, [0; 16]),
        findings: Findings {
            text: format!("secret {photo} {ms}"),
            ..Findings::default()
        },
        portraits: Box::default(),
    }
}

fn texts(store: &Store) -> Vec<String> {
    let contents = store.contents().unwrap();
    let current = contents
        .current(Job::Text)
        .into_iter()
        .flat_map(|(_, results)| results.all().map(|(_, entry)| entry));
    current.map(|entry| entry.found.text.to_string()).collect()
}

#[test]
fn a_truncated_file_keeps_its_complete_records_and_stays_writable() {
    let folder = tempfile::tempdir().unwrap();
    let open = || Store::new(folder.path().to_owned());
    open()
        .add((0..3).map(|photo| record(photo, 1, 5)).collect())
        .unwrap();
    let whole = fs::read(open().log()).unwrap();
    for length in (0..whole.len()).step_by(7) {
        fs::write(open().log(), &whole[..length]).unwrap();
        open().add(vec![record(9, 1, 5)]).unwrap();
        assert_eq!(
            texts(&open()).len(),
            length.saturating_sub(8) / ((whole.len() - 8) / 3) + 1
        );
    }
}

#[test]
fn copies_are_equal_in_whatever_order_records_arrive() {
    let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let [one, other] = folders
        .each_ref()
        .map(|folder| Store::new(folder.path().to_owned()));
    one.add(vec![record(1, 1, 10), record(2, 1, 20)]).unwrap();
    other.add(vec![record(1, 1, 11), record(2, 1, 19)]).unwrap();
    for (from, to) in [(&one, &other), (&other, &one)] {
        to.add(decode(&from.after(Cursor::default(), 1 << 20).unwrap().1).0)
            .unwrap();
        assert_eq!(texts(to), ["secret 1 10", "secret 2 19"]);
    }
}

#[test]
fn a_new_model_counts_once_it_has_caught_up() {
    let folder = tempfile::tempdir().unwrap();
    let store = Store::new(folder.path().to_owned());
    store
        .add((0..10).map(|photo| record(photo, 2, 1)).collect())
        .unwrap();
    store
        .add((0..8).map(|photo| record(photo, 1, 2)).collect())
        .unwrap();
    assert_eq!(texts(&store)[0], "secret 0 1");
    store.add(vec![record(8, 1, 2)]).unwrap();
    assert_eq!(texts(&store)[0], "secret 0 2");
}

#[test]
fn deleted_findings_are_removed_from_disk() {
    let folder = tempfile::tempdir().unwrap();
    let store = Store::new(folder.path().to_owned());
    let on_disk = || {
        String::from_utf8_lossy(&fs::read(store.log()).unwrap())
            .matches("secret")
            .count()
    };
    store.add(vec![record(1, 1, 1), record(2, 1, 1)]).unwrap();
    store.keep_only(&[Job::Text], &[FileHash([1; 32])]).unwrap();
    assert_eq!(on_disk(), 1);
    store.keep_only(&[Job::Faces], &[]).unwrap();
    store.add(vec![record(3, 1, 1)]).unwrap();
    assert_eq!(on_disk(), 0);
}

fn picture(photo: u8, attempt: u32, score: i8) -> Record {
    let mut record = record(photo, 1, 1);
    record.attempt = attempt;
    record.findings.things = vec!["dog".to_owned(); photo.into()];
    record.findings.embedding = Some(vec![score; 50_000].into());
    record
}

fn best(store: &Store) -> super::Result<Vec<u8>> {
    let found = store.best(Job::Text, ModelId([1; 8]), 0.0, |values| {
        values[49_999].into()
    })?;
    Ok(found.iter().map(|(photo, _)| photo.0[0]).collect())
}

#[test]
fn the_best_embeddings_come_first_after_every_kind_of_change() {
    let folder = tempfile::tempdir().unwrap();
    let open = || Store::new(folder.path().to_owned());
    assert!(best(&open()).unwrap().is_empty());
    open()
        .with_log(|log| log.append(["from a later version"]))
        .unwrap();
    let store = open();
    store
        .add(vec![
            picture(4, 0, 3),
            picture(4, 0, 3),
            record(5, 1, 1),
            picture(1, 0, 3),
        ])
        .unwrap();
    store
        .add(vec![picture(2, 0, -1), picture(3, 0, 9)])
        .unwrap();
    assert_eq!(best(&store).unwrap(), [3, 1, 4]);

    store.add(vec![picture(4, 1, 20)]).unwrap();
    assert_eq!(best(&store).unwrap(), [4, 3, 1]);

    store.keep_only(&[Job::Text], &[FileHash([1; 32])]).unwrap();
    store.add(vec![picture(6, 0, 10)]).unwrap();
    for store in [store, open()] {
        assert_eq!(best(&store).unwrap(), [4, 6, 3]);
        let embedding = store.embedding(Job::Text, ModelId([1; 8]), FileHash([2; 32]));
        assert!(embedding.unwrap() == picture(2, 0, -1).findings.embedding);
    }
}

#[test]
fn a_file_that_another_program_has_changed_is_named_and_gives_no_wrong_photos() {
    let folder = tempfile::tempdir().unwrap();
    let store = Store::new(folder.path().to_owned());
    store.add(vec![picture(1, 0, 3), picture(2, 0, 4)]).unwrap();
    let whole = fs::read(store.log()).unwrap();
    for changed in [&whole[..60_000], &whole[1..], &vec![0; whole.len()]] {
        fs::write(store.log(), changed).unwrap();
        assert!(best(&store).unwrap_err().to_string().contains("findings"));
    }
    fs::remove_file(store.log()).unwrap();
    let message = best(&store).unwrap_err().to_string();
    assert!(message.contains("start Kinfolio again"), "{message}");
}

#[test]
fn damage_that_is_found_while_deleting_makes_the_device_copy_again() {
    let folder = tempfile::tempdir().unwrap();
    let store = Store::new(folder.path().to_owned());
    store
        .add((1..5).map(|photo| picture(photo, 0, 3)).collect())
        .unwrap();
    fs::write(store.path("cursors"), "").unwrap();
    store.keep_only(&[Job::Text], &[FileHash([1; 32])]).unwrap();
    assert!(store.path("cursors").exists());

    let whole = fs::read(store.log()).unwrap();
    fs::write(store.log(), &whole[..whole.len() - 1]).unwrap();
    store.keep_only(&[Job::Text], &[FileHash([2; 32])]).unwrap();
    assert!(!store.path("cursors").exists());
    assert!(store.contents().unwrap().has_lost);
    assert_eq!(best(&store).unwrap(), [3]);
}
