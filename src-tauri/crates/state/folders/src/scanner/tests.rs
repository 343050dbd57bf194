//! Which files a scan yields, and when.

use std::fs;

use tempfile::TempDir;

use super::*;
use crate::{Imported, Reading};

/// A photo is a text that begins with `<` and, if it is complete, ends with `>`.
struct TextRules;

kinfolio_messages::messages! { REASON = "test.reason", "{obstacle}"; }

impl Rules for TextRules {
    fn why_passed_over(&self, path: &Path, _: bool) -> Option<Message> {
        (path.extension()? == "part").then(|| REASON.with("obstacle", "unfinished"))
    }

    fn explain(&self, _: &Path, obstacle: Obstacle<'_>) -> Message {
        REASON.with("obstacle", format!("{obstacle:?}"))
    }

    fn sidecars(&self, _: &Path) -> Vec<(PathBuf, Vec<PathBuf>)> {
        Vec::new()
    }

    fn waiting_directories(&self, _: &mut dyn Iterator<Item = (&Path, bool)>) -> HashSet<PathBuf> {
        HashSet::new()
    }

    fn is_list(&self, _: &Path) -> bool {
        false
    }

    fn inspect(&self, path: &Path) -> io::Result<Content> {
        let text = fs::read_to_string(path)?;
        Ok(match (text.starts_with('<'), text.ends_with('>')) {
            (true, true) => Content::Photo,
            (true, false) => Content::Incomplete,
            (false, _) => Content::Other,
        })
    }

    fn added_ms(&self, _: &FileHash) -> Option<i64> {
        Some(0)
    }
}

/// A watched folder.
struct Setup {
    dir: TempDir,
    folders: Folders,
    scanner: Scanner,
    start: Instant,
}

impl Setup {
    fn new() -> Self {
        let dir = TempDir::new().unwrap();
        for name in ["library", "watched"] {
            fs::create_dir(dir.path().join(name)).unwrap();
        }
        let folders = Folders::open(&dir.path().join("library")).unwrap();
        let following = kinfolio_catalog::Following::default();
        folders
            .follow_copied(&dir.path().join("watched"), following)
            .unwrap();
        Self {
            scanner: Scanner::new(folders.in_use()[0].id),
            start: Instant::now(),
            folders,
            dir,
        }
    }

    fn restart(&mut self) {
        self.folders = Folders::open(&self.dir.path().join("library")).unwrap();
        self.scanner = Scanner::new(self.scanner.id);
    }

    fn at(&self, name: &str) -> PathBuf {
        let mut path = self.dir.path().join("watched");
        path.extend(name.split('/'));
        path
    }

    fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.at(name).parent().unwrap()).unwrap();
        fs::write(self.at(name), text).unwrap();
    }

    /// Scans this long after the start, imports the photos, and returns what was yielded.
    fn scan(&mut self, seconds: u64) -> Vec<String> {
        let now = self.start + Duration::from_secs(seconds);
        let scan = self.scanner.scan(&self.folders, &TextRules, now).unwrap();
        let mut yielded = Vec::new();
        let mut verdicts = Vec::new();
        for change in scan.changes {
            let (kind, found) = match change {
                Change::New(found) => ("new", found),
                Change::Changed(found) => ("changed", found),
                Change::Moved(found) => ("moved", found),
                other => panic!("{other:?}"),
            };
            yielded.push(format!(
                "{kind} {}",
                found.path.file_name().unwrap().display()
            ));
            let verdict = if found.is_photo {
                self.import(&found.path);
                Verdict::Imported
            } else {
                Verdict::LeftOut(Reason::NoPhoto)
            };
            verdicts.push((found, verdict));
        }
        self.scanner
            .finish(&self.folders, &TextRules, verdicts)
            .unwrap();
        yielded
    }

    fn import(&self, path: &Path) {
        let read =
            kinfolio_stores::original_store::Hashed::read(path, 0, &self.folders.stop).unwrap();
        let reading = Reading {
            path: path.to_owned(),
            key: key_of(path),
            state: read.file.state,
            sidecars: 0,
            imported: Imported::of(read.id),
        };
        self.folders.note_imports(vec![reading]).unwrap();
    }
}

const NOTHING: [&str; 0] = [];

#[test]
fn files_are_yielded_once_when_they_are_settled_and_complete() {
    assert_eq!(ALL, [REASON]);
    let mut setup = Setup::new();
    setup.write("deep/a.jpg", "<a>");
    setup.write("b.jpg.part", "<b>");
    setup.write("c.jpg", "<c");
    setup.write("d.pdf", "text");
    setup.write("e.jpg", "");
    assert_eq!([setup.scan(0), setup.scan(2)], [NOTHING; 2]);
    assert_eq!(setup.scan(4), ["new d.pdf", "new e.jpg", "new a.jpg"]);
    assert_eq!(
        setup.scan(3600),
        NOTHING,
        "the rest of c.jpg may still come"
    );
    let troubles = Vec::from_iter(setup.scanner.troubles().map(|(path, _)| path.to_owned()));
    assert_eq!(troubles, [setup.at("c.jpg")]);
    assert_eq!(setup.scanner.left_out().0, 3);

    fs::rename(setup.at("b.jpg.part"), setup.at("b.jpg")).unwrap();
    setup.write("e.jpg", "<e>");
    assert_eq!(setup.scan(7200), NOTHING);
    assert_eq!(setup.scan(7204), ["new b.jpg", "changed e.jpg"]);
    assert_eq!(setup.scan(25 * 3600), ["new c.jpg"]);

    setup.restart();
    assert_eq!(setup.scan(0), NOTHING);
    assert_eq!(setup.scanner.waiting(), 0);
    let left_out = Vec::from_iter(setup.scanner.left_out().1.map(|(path, _)| path.clone()));
    assert_eq!(left_out, [setup.at("d.pdf")]);
}

#[test]
fn a_touched_file_is_not_yielded_and_a_renamed_one_has_moved() {
    let mut setup = Setup::new();
    setup.write("a.jpg", "<a>");
    setup.write("b.jpg", "<b>");
    setup.scan(0);
    assert_eq!(setup.scan(4), ["new a.jpg", "new b.jpg"]);

    let touched = fs::File::options().write(true).open(setup.at("a.jpg"));
    touched
        .unwrap()
        .set_modified(std::time::UNIX_EPOCH + Duration::from_hours(1000))
        .unwrap();
    fs::rename(setup.at("b.jpg"), setup.at("c.jpg")).unwrap();
    setup.scan(3600);
    assert_eq!(setup.scan(3604), ["moved c.jpg"]);
    assert_eq!(setup.scanner.waiting(), 0);
}
