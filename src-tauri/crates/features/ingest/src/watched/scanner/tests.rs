//! Tests of which files a look at a watched folder finds, and when they are ready.

use super::*;

const PHOTO: &[u8] = b"\xff\xd8\xff\xc0\0\x03f\xff\xda\0\x02pixels\xff\xd9";

#[test]
fn files_are_ready_once_when_they_are_settled_and_complete() {
    let folder = tempfile::tempdir().unwrap();
    let state = tempfile::tempdir().unwrap();
    let at = |name: &str| folder.path().join(name);
    let new = || {
        Scanner::new(
            folder.path().to_owned(),
            state.path().to_owned(),
            state.path().join("seen"),
        )
    };
    let mut scanner = new();
    let start = Instant::now();
    let scan = |scanner: &mut Scanner, seconds: u64| {
        let ready = scanner.scan(start + Duration::from_secs(seconds), &|_| false);
        scanner.imported(&ready, &[], &[]);
        ready
    };
    fs::create_dir(at("deep")).unwrap();
    for (name, bytes) in [
        ("deep/a.jpg", PHOTO),
        ("b.jpg.part", PHOTO),
        ("c.jpg", &PHOTO[..15]),
        ("d.pdf", b"%PDF-"),
        ("e.jpg", b""),
    ] {
        fs::write(at(name), bytes).unwrap();
    }
    assert!(scan(&mut scanner, 0).is_empty() && scan(&mut scanner, 2).is_empty());
    assert_eq!(scan(&mut scanner, 4), [at("deep/a.jpg")]);
    assert!(
        scan(&mut scanner, 3600).is_empty(),
        "the rest of c.jpg may still come"
    );

    assert_eq!(
        scanner.rejected().first(),
        [(escaped_path(&at("c.jpg")), messages::END_MISSING.into())]
    );
    assert!(
        scanner
            .left_out
            .list()
            .first()
            .contains(&(escaped_path(&at("e.jpg")), messages::EMPTY.into()))
    );

    fs::rename(at("b.jpg.part"), at("b.jpg")).unwrap();
    fs::write(at("e.jpg"), PHOTO).unwrap();
    assert!(scan(&mut scanner, 7200).is_empty());
    assert_eq!(scan(&mut scanner, 7204), [at("b.jpg"), at("e.jpg")]);
    assert_eq!(scan(&mut scanner, 25 * 3600), [at("c.jpg")]);

    let mut restarted = new();
    assert!(scan(&mut restarted, 0).is_empty() && restarted.waiting() == 0);
    assert_eq!(
        restarted.left_out.list().first(),
        [(escaped_path(&at("d.pdf")), messages::NO_PHOTO.into())]
    );
}
