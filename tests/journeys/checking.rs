//! "Can I delete this folder?", and the files that an import leaves out.

use harness::desktop::Failure;
use harness::drives::Drive;
use harness::library::{Household, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::session::{Kind, Preferences, UiSession};

use crate::folders::contents;
use crate::looks::{faults, look_at_all_sizes};
use crate::steps::{click, named, open_page, until_found, until_gone, until_said};

fn home_with_card() -> (Household, std::path::PathBuf) {
    let home = Household::found();
    let card = home.sample("Card", 3);
    put(&card.join("Thumbs.db"), b"cache");
    put(&card.join("IMG_0007.JPG"), b"");
    put(
        &card.join(".Trashes/IMG_0008.PNG"),
        &small(&mut Prng::new(1)),
    );
    (home, card)
}

#[test]
fn a_dropped_card_is_checked_imported_and_checked_from_its_receipt() -> Result<(), Failure> {
    let (home, card) = home_with_card();
    put(&home.folder("Scans/Invoice.pdf"), b"%PDF-1.4");
    let online = home.folder("Online/IMG_0009.PNG");
    put(&online, &small(&mut Prng::new(2)));
    harness::disk::mark_online_only(&online);
    let session = UiSession::at(
        Kind::Window,
        home,
        Preferences {
            dark: true,
            ..Preferences::default()
        },
    )?;
    let page = &session.page;
    click(page, "import-button")?;
    ran(session
        .household
        .command(["import", "--watch"])
        .arg(session.household.folder("Scans")))
    .succeeded();
    click(page, "menu-check")?;
    page.wait(&named("check-choose"))?;
    session.drop_files(&[card])?;
    until_said(page, "check-not_in_library", "4 files")?;
    click(page, "check-import")?;
    until_gone(page, "check")?;
    until_said(page, "import-panel", "Import incomplete")?;
    page.click(&page.wait("#import-tab-rejected")?)?;
    page.wait(&named("left-out-item"))?;
    session.picture("receipt-left-out")?;
    click(page, "import-check")?;
    until_said(page, "check-one_copy", "3 files")?;
    until_said(page, "check-not_in_library-item", "IMG_0008.PNG")?;
    assert_eq!(faults(page)?, [""; 0]);
    session.picture("check")?;
    page.click(&page.wait("[data-testid=check] .icon-button")?)?;
    click(page, "import-close")?;
    session.drop_files(&[online])?;
    until_said(page, "import-panel", "1 file is only in OneDrive or iCloud")?;
    session.picture("receipt-online-only")?;
    click(page, "import-download")?;
    page.wait("[data-testid=import-receipt][data-added='1'][data-rejected='0']")?;
    click(page, "import-close")?;
    open_page(page, "settings")?;
    page.wait(&named("watched-left-out"))?;
    page.eval("const list = document.querySelector('[data-testid=watched-left-out]'); list.open = true; list.scrollIntoView({ block: 'center' })")?;
    until_said(page, "watched-left-out-item", "Invoice.pdf")?;
    session.picture("watched-left-out")
}

#[test]
fn a_memory_card_may_be_cleared_only_when_the_backup_has_its_last_photo() -> Result<(), Failure> {
    let pc = Household::found().with_drives();
    let mounts = [(
        "KINFOLIO_MOUNTS".to_owned(),
        pc.drives().display().to_string(),
    )];
    let session = UiSession::at_a_window_with(pc, Preferences::default(), &mounts)?;
    let (page, pc) = (&session.page, &session.household);
    let take_photo = |card: &Drive, number: u64| {
        let file = card
            .root()
            .join(format!("DCIM/100CANON/IMG_000{number}.PNG"));
        put(&file, &small(&mut Prng::new(number)));
    };
    let mut card = Drive::blank();
    take_photo(&card, 1);
    take_photo(&card, 2);
    // Sony's cameras keep their videos here.
    let beside = card.root().join("PRIVATE/M4ROOT/CLIP/C0001.PNG");
    put(&beside, &small(&mut Prng::new(9)));
    card.plug(pc, 'F');
    until_said(page, "notices", "is plugged in")?;
    session.picture("card-plugged-in")?;
    click(page, "notice-action")?;
    page.wait("[data-testid=import-receipt][data-added='3']")?;
    click(page, "import-check")?;
    until_said(page, "check-verdict", "Not yet. Keep these files.")?;
    until_said(page, "check-one_copy", "3 files have only one copy")?;
    page.click(&page.wait("[data-testid=check] .icon-button")?)?;
    click(page, "import-close")?;

    // All three get into a backup, and then the camera takes another one.
    let mut backup = Drive::blank();
    let mut set_up = pc.command(["household", "--encrypt-bucket", "yes", "--bucket"]);
    ran(set_up.arg(backup.plug(pc, 'E'))).succeeded();
    until_found(&session, "is:safe", 3)?;
    take_photo(&card, 3);
    let before = contents(&card.root())?;
    click(page, "import-button")?;
    click(page, "menu-check")?;
    let photos = card.root().join("DCIM/100CANON");
    session.choose_folder(&named("check-choose"), "Can I delete this\\?", &photos)?;
    until_said(page, "check-verdict", "Not yet. Keep these files.")?;
    until_said(page, "check-not_in_library-item", "IMG_0003.PNG")?;
    until_said(page, "check-safe", "2 files are safe")?;
    session.picture("card-not-yet")?;
    assert_eq!(
        pc.json(["search", ""])["total"],
        3,
        "a check imports nothing"
    );

    click(page, "check-import")?;
    page.wait("[data-testid=import-receipt][data-added='1']")?;
    until_found(&session, "is:safe", 4)?;
    click(page, "import-check")?;
    until_said(
        page,
        "check-verdict",
        "Yes. All photos and videos are safe.",
    )?;
    session.picture("card-yes")?;
    assert_eq!(contents(&card.root())?, before);
    drop(card);
    assert_eq!(pc.json(["verify", "--deep"])["originals"], 4);
    Ok(())
}

#[test]
fn a_browser_lists_what_it_leaves_out() -> Result<(), Failure> {
    let session = UiSession::at(Kind::Browser, Household::found(), Preferences::default())?;
    let page = &session.page;
    page.wait(&named("import-button"))?;
    page.until("a drop is taken", || {
        let taken = page.eval(
            "const dataTransfer = new DataTransfer();
            dataTransfer.items.add(new File(['cache'], 'Thumbs.db'));
            dataTransfer.items.add(new File([], 'IMG_0007.JPG'));
            return !dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }))",
        )?;
        Ok((taken == true).then_some(()))
    })?;
    page.wait("[data-testid=import-receipt][data-found='2']")?;
    until_said(page, "left-out-item", "Thumbs.db")?;
    look_at_all_sizes(page, "receipt-left-out")
}
