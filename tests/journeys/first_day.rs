//! The first files in a browser: dropped, and accounted for. The window's first evening, with a real
//! mouse and files from another window, is in `tests/desktop/evening.rs`.

use harness::desktop::Failure;
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession};

use crate::steps::{named, until_attribute, until_found};

/// Twelve pictures, one of them twice, and a file of nothing, let go over the page.
const DROP: &str = "
    const picture = (number) => new Promise((done) => {
        const canvas = new OffscreenCanvas(320, 240);
        const pen = canvas.getContext('2d');
        pen.fillStyle = `hsl(${number * 30}, 70%, 50%)`;
        pen.fillRect(0, 0, 320, 240);
        pen.fillStyle = '#fff';
        pen.fillText(`No. ${number}`, 20, 40);
        canvas.convertToBlob({ type: 'image/jpeg' }).then(done);
    });
    (async () => {
        const carried = new DataTransfer();
        for (let number = 0; number < 12; number += 1)
            carried.items.add(new File([await picture(number)], `IMG_${number}.jpg`));
        carried.items.add(new File([await picture(3)], 'a copy.jpg'));
        carried.items.add(new File([], 'empty.jpg'));
        const say = (type) => document.body.dispatchEvent(
            new DragEvent(type, { dataTransfer: carried, bubbles: true, cancelable: true }));
        say('dragenter');
        say('dragover');
        window.over = document.querySelector('[data-testid=drop-overlay]') !== null;
        say('drop');
    })();
";

#[test]
fn smoke_files_dropped_on_a_browser_are_accounted_for() -> Result<(), Failure> {
    let session = UiSession::at(Kind::Browser, Household::found(), Preferences::default())?;
    let page = &session.page;
    page.wait(&named("empty-library"))?;
    session.picture("empty-library")?;
    page.eval(DROP)?;
    let receipt =
        page.wait("[data-testid=import-panel][data-state=done] [data-testid=import-receipt]")?;
    let counts = [
        "data-found",
        "data-added",
        "data-duplicate",
        "data-rejected",
    ]
    .map(|name| page.attribute(&receipt, name).unwrap_or_default());
    assert_eq!(
        counts,
        ["14", "12", "1", "1"],
        "found, added, duplicate, rejected"
    );
    until_attribute(page, &named("photo-count"), "data-count", "12")?;
    until_attribute(page, &named("import-safety"), "data-verdict", "unsafe")?;
    session.picture("receipt")?;
    until_found(&session, "", 12)
}

/// A Takeout in two parts, and the trash of a disk.
const DROP_TAKEOUT: &str = "
    const json = (more) => JSON.stringify({ title: 'a.txt', photoTakenTime: { timestamp: '1563726600' }, ...more });
    const carried = new DataTransfer();
    for (const [path, text] of [
        ['Takeout/Trip/a(1).jpg', 'the first'],
        ['Takeout/Trip/b.jpg', 'the second'],
        ['Takeout/Trip/b.jpg.json', json({ trashed: true })],
        ['Takeout 2/Trip/a.jpg.supplemental-me(1).json', json({ description: 'on the pier' })],
        ['Takeout 2/Trip/metadata.json', JSON.stringify({ title: 'By the sea' })],
        ['disk/$RECYCLE.BIN/c.jpg', 'the third'],
    ]) carried.items.add(new File([text], path));
    for (const type of ['dragenter', 'dragover', 'drop'])
        document.body.dispatchEvent(new DragEvent(type, { dataTransfer: carried, bubbles: true, cancelable: true }));
";

#[test]
fn a_browser_imports_by_the_rules_for_folders() -> Result<(), Failure> {
    let session = UiSession::at(Kind::Browser, Household::found(), Preferences::default())?;
    let page = &session.page;
    page.wait(&named("empty-library"))?;
    page.eval(DROP_TAKEOUT)?;
    page.wait("[data-testid=import-panel][data-state=done]")?;
    until_found(&session, "pier album:\"By the sea\" taken:2019-07", 1)?;
    until_found(&session, "", 1)
}
