//! The steps that change files, in folders that have only those files. `tests/released/migrations.rs` has whole
//! libraries.

use std::collections::BTreeMap;
use std::fs;

use kinfolio_catalog::{DeviceId, FileHash, FolderId};
use kinfolio_core::folder::files::AppendLog;
use kinfolio_folders::stored::{StoredFolder, path_bytes};
use kinfolio_folders::{Decision, Folders, SidecarValues};
use kinfolio_stores::FileState;
use serde_json::{Value, json};
use tempfile::TempDir;
use walkdir::WalkDir;

use super::*;

struct Old {
    dir: TempDir,
    layout: Layout,
}

impl Old {
    fn new() -> Self {
        let dir = TempDir::new().unwrap();
        let layout = Layout::new(&dir.path().join("library"));
        fs::create_dir(layout.root()).unwrap();
        Self { dir, layout }
    }

    fn put(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.layout.root().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    fn put_list(&self, records: &[Vec<u8>]) {
        let path = self.layout.root().join("in-place.log");
        let mut log = AppendLog::open(path, |_| {}, || Ok(())).unwrap();
        log.replace(records).unwrap();
    }

    fn json(&self, name: &str) -> Value {
        serde_json::from_slice(&fs::read(self.layout.root().join(name)).unwrap()).unwrap()
    }

    fn migrate(&self) -> Migrating {
        Migrating::begin(&self.layout).unwrap()
    }

    /// The content of all files, by their paths in the library's folder.
    fn files(&self) -> BTreeMap<String, Vec<u8>> {
        let entries = WalkDir::new(self.layout.root()).into_iter().flatten();
        let files = entries.filter_map(|entry| {
            let name = entry.path().strip_prefix(self.layout.root()).ok()?;
            let name = name.to_str()?.replace('\\', "/");
            Some((name, fs::read(entry.path()).ok()?))
        });
        files.collect()
    }

    fn names(&self) -> Vec<String> {
        self.files().into_keys().collect()
    }

    /// A path of the family's own, outside the library.
    fn own(&self, path: &str) -> PathBuf {
        self.dir.path().join(path)
    }

    /// The paths of the files that the new list has for the original with this number.
    fn paths_of(&self, number: u8) -> Vec<PathBuf> {
        let list = Folders::open(self.layout.root()).unwrap();
        let files = list.files_of(&FileHash([number; 32]));
        files.into_iter().map(|file| file.path).collect()
    }

    /// The record of a file in 0.3 and 0.4. Its first value is the position of its variant.
    fn file_record(&self, number: u8, path: &str) -> Vec<u8> {
        let path = path_bytes(&self.own(path));
        let disk_root = Some(path_bytes(self.dir.path()));
        let state = FileState::default();
        encoded(&(
            1_u8,
            [number; 32],
            path,
            [number; 16],
            disk_root,
            state,
            true,
        ))
    }
}

fn encoded(value: &impl Serialize) -> Vec<u8> {
    postcard::to_stdvec(value).unwrap()
}

#[test]
fn a_second_start_runs_no_step_again() {
    let old = Old::new();
    old.migrate();
    old.put("watched/card.seen", [1; 16]);
    let before = old.files();
    old.migrate();
    assert_eq!(old.files(), before);
    assert_eq!(old.json("migrations.json")["number"], MIGRATIONS.len());
}

#[test]
fn a_library_of_a_later_version_is_refused_untouched() {
    let old = Old::new();
    old.put(
        "migrations.json",
        json!({ "number": MIGRATIONS.len() + 1 }).to_string(),
    );
    old.put("purges.json", "{}");
    let before = old.files();
    let error = Migrating::begin(&old.layout).err().unwrap();
    assert_eq!(error.code().name(), "newer_library");
    assert_eq!(old.files(), before);
}

#[test]
fn a_step_that_has_failed_runs_at_the_next_start() {
    let old = Old::new();
    let obstacle = old.layout.watched().join("card.seen");
    fs::create_dir_all(&obstacle).unwrap();
    old.put("watched/card.log", [1; 20]);
    assert!(Migrating::begin(&old.layout).is_err());
    assert_eq!(old.names(), ["migrations.json", "watched/card.log"]);

    fs::remove_dir(&obstacle).unwrap();
    old.migrate();
    assert_eq!(old.names(), ["migrations.json"]);
}

#[test]
fn only_the_caches_of_earlier_versions_are_deleted() {
    let old = Old::new();
    old.put("thumbs/videos/a.mp4", "pale");
    old.put("thumbs/videos-2/a.mp4", "good");
    old.put("reread", [7; 40]);
    old.put("streets/fetched/source.json", "{}");
    old.put("streets/fetched/3/10-1-3", b"\x1awater");
    old.put("streets/fetched/3/10-2-3", [0; 20]);
    old.migrate();
    let kept = [
        "migrations.json",
        "streets/fetched/3/10-2-3",
        "streets/fetched/source.json",
        "thumbs/videos-2/a.mp4",
    ];
    assert_eq!(old.names(), kept);
}

#[test]
fn unfinished_imports_and_uploads_get_the_fields_that_they_lack() {
    let old = Old::new();
    old.put("imports/1.json", r#"{"paths": ["/a"], "unpack": true}"#);
    old.put("imports/2.json", r#"{"paths": ["#);
    old.put("uploads/1.json", r#"{"sender": "anna"}"#);
    old.put("uploads/2.json", r#"{"sender": null}"#);
    old.migrate();
    assert_eq!(
        old.json("imports/1.json"),
        json!({ "paths": ["/a"], "download": false, "unpack": true, "in_place": false, "seen": {} })
    );
    assert_eq!(old.files()["imports/2.json"], br#"{"paths": ["#);
    assert_eq!(old.json("uploads/1.json")["scope"], "Phone");
    assert_eq!(
        old.json("uploads/2.json"),
        json!({ "sender": null, "lacks_key": false })
    );
}

#[test]
fn a_theft_and_a_removal_count_at_each_start_until_the_ledger_has_them() {
    let old = Old::new();
    let [stolen, removed] = [1, 2].map(|number| DeviceId([number; 16]));
    // The file itself is lost, and only its copy is left.
    old.put("spare/stolen.json", format!(r#"{{"{stolen}": 28}}"#));
    old.put(
        "backup-ledgers.json",
        json!({ "backups": {}, "removed": [removed] }).to_string(),
    );
    for _ in 0..2 {
        let reports = old.migrate().unrecorded_reports(&old.layout).unwrap();
        let reports = reports
            .iter()
            .map(|report| (report.device, report.is_stolen, report.height));
        assert_eq!(
            Vec::from_iter(reports),
            [(stolen, true, 28), (removed, false, 0)]
        );
        assert_eq!(old.json("backup-ledgers.json"), json!({ "backups": {} }));
    }
}

#[test]
fn files_without_a_folder_get_the_outermost_one_that_was_searched() {
    let old = Old::new();
    let searched = |path| encoded(&(0_u8, path_bytes(&old.own(path))));
    old.put_list(&[
        searched("Pictures/2019"),
        searched("Pictures"),
        old.file_record(1, "Pictures/2019/before.jpg"),
        old.file_record(1, "Pictures/2019/lake.jpg"),
        old.file_record(2, "Scans/scan.jpg"),
        old.file_record(3, "Pictures/forgotten.jpg"),
        encoded(&(2_u8, [3_u8; 32])),
    ]);
    let followed =
        json!({ "path": old.own("Pictures"), "tags": ["ours"], "albums": [], "in_place": true });
    let copied = json!({ "path": old.own("Inbox"), "tags": [], "albums": [] });
    old.put(
        "watched/folders.json",
        json!([followed, copied]).to_string(),
    );
    old.migrate();

    assert_eq!(old.paths_of(1), [old.own("Pictures/2019/lake.jpg")]);
    assert_eq!(old.paths_of(2), [old.own("Scans/scan.jpg")]);
    assert!(old.paths_of(3).is_empty());
    let folders = Folders::open(old.layout.root())
        .unwrap()
        .statuses()
        .into_iter();
    let folders = folders.map(|status| {
        (
            status.folder.path,
            status.folder.following.map(|it| it.tags),
        )
    });
    let expected = [
        (old.own("Pictures"), Some(vec!["ours".to_owned()])),
        (old.own("Scans"), None),
    ];
    assert_eq!(BTreeMap::from_iter(folders), expected.into());
    assert_eq!(old.json("watched/folders.json"), json!([copied]));
}

#[test]
fn files_keep_their_folder_unless_an_earlier_version_has_listed_them_since() {
    let old = Old::new();
    let top = old.own("Pictures");
    let folder = StoredFolder::reconstructed(&top, old.dir.path().to_owned(), 0);
    let id: FolderId = folder.id;
    let in_folder = |number, path| {
        [
            old.file_record(number, path),
            encoded(&(id, 2_usize, Decision::Listed)),
        ]
        .concat()
    };
    old.put_list(&[
        encoded(&(0_u8, path_bytes(&top), folder)),
        in_folder(1, "Pictures/2019/lake.jpg"),
        in_folder(2, "Pictures/2019/hill.jpg"),
        old.file_record(2, "Pictures/hill.jpg"),
    ]);
    old.migrate();

    assert_eq!(old.paths_of(1), [top.join("2019/lake.jpg")]);
    assert_eq!(old.paths_of(2), [top.join("hill.jpg")]);
    let folders = Folders::open(old.layout.root()).unwrap().statuses();
    assert_eq!(
        Vec::from_iter(folders.iter().map(|status| status.folder.id)),
        [id]
    );
}

#[test]
fn an_old_list_never_replaces_the_new_one() {
    let old = Old::new();
    old.put_list(&[old.file_record(1, "Pictures/lake.jpg")]);
    old.put("spare/in-place.log", "");
    old.migrate();
    let migrated = old.files();
    assert_eq!(
        old.names(),
        ["device.db", "device.db-journal", "migrations.json"]
    );

    old.put_list(&[]);
    old.put("migrations.json", "damaged");
    old.migrate();
    assert_eq!(old.files(), migrated);
}

#[test]
fn imported_files_keep_their_sidecars_and_damaged_ones_their_reports() {
    let old = Old::new();
    let [photo, damaged, stopped] = ["Inbox/a.jpg", "Inbox/b.jpg", "Inbox"].map(|it| old.own(it));
    let source = |number: u8, path: &std::path::Path| {
        [&[number; 48][..], &[1; 8], &[2; 8], &path_bytes(path)].concat()
    };
    let put_log = |name: &str, records: Vec<Vec<u8>>| {
        let log = AppendLog::open(old.layout.root().join(name), |_| {}, || Ok(()));
        log.unwrap().replace(records).unwrap();
    };
    let values =
        SidecarValues::from([("a.xmp".to_owned(), kinfolio_catalog::FileValues::default())]);
    let good = FileHash([2; 32]);
    let files = BTreeMap::from([(
        damaged.clone().into_os_string(),
        (good, FileState::default(), false),
    )]);
    let folders = BTreeMap::from([(
        stopped.into_os_string(),
        (vec!["inbox"], Vec::<String>::new(), false),
    )]);
    // The second run stands for one that was killed before it deleted the old files.
    for _ in 0..2 {
        put_log("sources.log", vec![source(1, &photo), source(2, &damaged)]);
        put_log(
            "sidecars.log",
            vec![serde_json::to_vec(&([1_u8; 16], &values)).unwrap()],
        );
        old.put(
            "damaged-files",
            encoded(&(&files, &folders, vec![[7_u8; 16]])),
        );
        old.put("migrations.json", "damaged");
        old.migrate();

        assert_eq!(
            old.names(),
            ["device.db", "device.db-journal", "migrations.json"]
        );
        let table = Folders::open(old.layout.root()).unwrap();
        let imported = table.imported_at(&[1; 16]).unwrap().unwrap();
        assert_eq!(
            (imported.id, &imported.two_sidecars),
            (FileHash([1; 32]), &values)
        );
        assert_eq!(
            table.imported_from(imported.id).unwrap(),
            std::slice::from_ref(&photo)
        );
        let reported = table.damaged().into_iter().map(|it| (it.path, it.original));
        assert_eq!(Vec::from_iter(reported), [(damaged.clone(), good)]);
        let stopped = table
            .in_use()
            .into_iter()
            .map(|it| (it.following, it.stopped.unwrap().tags));
        assert_eq!(Vec::from_iter(stopped), [(None, vec!["inbox".to_owned()])]);
    }
}
