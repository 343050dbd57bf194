//! Somebody has created a household where they meant to restore, and tries to import the backup.

use harness::drives::copy_with_times;

use super::*;

const REASON: &str = "an encrypted backup of Kinfolio";

/// The disk of a lost PC, with the backup of two photos in `Kinfolio Backup`.
struct BackupDisk {
    /// Its folder holds the disk.
    _lost: Household,
    disk: PathBuf,
    backup: PathBuf,
}

impl BackupDisk {
    fn encrypted(answer: &str) -> Self {
        let lost = Household::found();
        let disk = lost.folder("disk");
        let backup = disk.join("Kinfolio Backup");
        fs::create_dir_all(&backup).unwrap();
        let photos = lost.folder("photos");
        (0..2).for_each(|number| put(&photos.join(path_of(number)), &picture(number)));
        let node = lost.serve();
        let mut set_up = lost.command(["household", "--encrypt-bucket", answer, "--bucket"]);
        ran(set_up.arg(&backup)).succeeded();
        ran(lost.command(["import"]).arg(photos)).succeeded();
        wait();
        lost.run(["verify", "--backup"]).succeeded();
        house::switch_off(node);
        Self {
            _lost: lost,
            disk,
            backup,
        }
    }

    /// One of the encrypted files.
    fn sealed_file(&self) -> PathBuf {
        files_in(&self.backup.join("sealed")).remove(0)
    }
}

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let entries = walkdir::WalkDir::new(folder).into_iter().flatten();
    let files = entries.filter(|entry| entry.file_type().is_file());
    files.map(walkdir::DirEntry::into_path).collect()
}

/// What the window asks before it imports a dropped path.
fn room(pc: &Household, path: &Path) -> Value {
    let paths = json!({ "paths": [path] });
    let answer = pc.at_socket().send("POST", "/api/v1/import-room", &paths);
    answer.is(200).json()
}

/// Asserts that an import adds nothing, and says why.
#[track_caller]
fn imports_nothing(pc: &Household, options: &[&str], path: &Path) {
    let mut import = pc.command(["import", "--json"]);
    let receipt = ran(import.args(options).arg(path)).succeeded().json();
    assert_eq!(receipt["added"], 0, "{receipt:#}");
    assert!(
        receipt["left_out"].to_string().contains(REASON),
        "{receipt:#}"
    );
    assert_eq!(pc.json(["verify"])["originals"], 0);
}

#[test]
fn an_encrypted_backup_and_its_parts_are_named_and_not_imported() {
    let lost = BackupDisk::encrypted("yes");
    let pc = Household::found();
    let _node = pc.serve();
    let file = lost.sealed_file();
    let parts = file
        .ancestors()
        .take_while(|part| part.starts_with(&lost.disk));
    for part in parts.chain([lost.backup.join("README.txt").as_path()]) {
        let room = room(&pc, part);
        assert_eq!(
            (&room["backups"], &room["files"]),
            (
                &json!([{ "path": lost.backup, "encrypted": true }]),
                &json!(0)
            ),
            "{}",
            part.display()
        );
        imports_nothing(&pc, &[], part);
        imports_nothing(&pc, &["--in-place"], part);
    }
}

#[test]
fn the_photos_beside_an_encrypted_backup_are_imported() {
    let lost = BackupDisk::encrypted("yes");
    put(&lost.disk.join("Photos/7.png"), &picture(7));
    put(&lost.disk.join("Photos/sealed/8.png"), &picture(8));
    put(&lost.backup.join("9.png"), &picture(9));
    let pc = Household::found();
    let _node = pc.serve();
    let room = room(&pc, &lost.disk);
    assert_eq!(
        (&room["backups"][0]["path"], &room["files"]),
        (&json!(lost.backup), &json!(3))
    );
    assert_eq!(
        self::room(&pc, &lost.backup.join("9.png"))["backups"],
        json!([])
    );
    ran(pc.command(["import"]).arg(&lost.disk)).succeeded();
    assert_eq!(pc.json(["verify"])["originals"], 3);
}

#[test]
fn encrypted_files_that_were_copied_out_of_their_backup_are_not_imported() {
    let lost = BackupDisk::encrypted("yes");
    let pc = Household::found();
    let _node = pc.serve();
    let loose = pc.folder("Desktop");
    copy_with_times(lost.sealed_file().parent().unwrap(), &loose);
    assert_eq!(
        room(&pc, &loose)["backups"],
        json!([{ "path": loose, "encrypted": true }])
    );
    imports_nothing(&pc, &[], &loose);
}

#[test]
fn an_archive_of_a_disk_is_imported_without_its_encrypted_backup() {
    let lost = BackupDisk::encrypted("yes");
    put(&lost.disk.join("7.png"), &picture(7));
    let pc = Household::found();
    let archive = harness::pictures::zip(&lost.disk);
    let receipt = ran(pc.command(["import", "--json", "--unpack"]).arg(archive));
    let receipt = receipt.exited(3).json();
    assert!(
        receipt["rejected"].to_string().contains(REASON),
        "{receipt:#}"
    );
    assert_eq!(pc.json(["verify"])["originals"], 1);
}

#[test]
fn a_watched_folder_says_why_it_leaves_an_encrypted_backup_out() {
    let lost = BackupDisk::encrypted("yes");
    let pc = Household::found();
    let _node = pc.serve();
    ran(pc.command(["import", "--watch"]).arg(&lost.disk)).succeeded();
    wait();
    let watched = &pc.ask_node("/api/v1/watched")["folders"][0];
    assert!(
        watched["left_out"].to_string().contains(REASON),
        "{watched:#}"
    );
    assert_eq!(pc.json(["verify"])["originals"], 0);
}

#[test]
fn a_browser_uploads_nothing_of_an_encrypted_backup() {
    let lost = BackupDisk::encrypted("yes");
    let pc = Household::found();
    let node = pc.serve();
    let files = files_in(&lost.backup);
    let inside = files
        .iter()
        .map(|file| file.strip_prefix(&lost.disk).unwrap());
    let paths = Vec::from_iter([Path::new("7.png")].into_iter().chain(inside));
    let plan = node
        .client()
        .send("POST", "/api/v1/upload-plan", &json!({ "paths": paths }))
        .json();
    let uploads = plan["uploads"].as_array().unwrap().iter();
    assert_eq!(Vec::from_iter(uploads.map(|one| &one["file"])), [&json!(0)]);
    assert_eq!(
        plan["encrypted_backup"],
        json!(Vec::from_iter(1..paths.len()))
    );

    let file = lost.sealed_file();
    let address = format!("/api/v1/files?name={}", file.file_name().unwrap().display());
    node.client()
        .ask("POST", &address, &[], &fs::read(file).unwrap())
        .is_problem(400, "encrypted_backup");
    assert_eq!(pc.json(["verify"])["originals"], 0);
}

#[test]
fn an_encrypted_backup_is_never_safe_to_delete() {
    let lost = BackupDisk::encrypted("yes");
    let pc = Household::found();
    for path in [&lost.disk, &lost.sealed_file()] {
        let report = ran(pc.command(["check", "--json"]).arg(path))
            .exited(3)
            .json();
        assert!(
            report["rejected"].to_string().contains(REASON),
            "{report:#}"
        );
    }
}

#[test]
fn a_backup_that_is_not_encrypted_is_named_and_its_originals_can_be_imported() {
    let lost = BackupDisk::encrypted("no");
    let pc = Household::found();
    let _node = pc.serve();
    let originals = lost.backup.join("originals");
    for path in [&lost.disk, &lost.backup, &originals] {
        assert_eq!(
            room(&pc, path)["backups"],
            json!([{ "path": lost.backup, "encrypted": false }])
        );
    }
    ran(pc.command(["import"]).arg(originals)).succeeded();
    pc.finds("", 2);
}

#[test]
fn no_token_can_make_a_pc_start_over() {
    let pc = Household::found();
    let node = pc.serve();
    let answer = node.client().send("POST", "/shell/start-over", &json!({}));
    assert!(matches!(answer.status, 404 | 405), "{}", answer.status);
    assert!(pc.root().join("library.toml").exists());
}
