//! Other accounts of the machine: they can read nothing of a library, wherever its folder came from.

use std::fs::{self, DirBuilder, Permissions};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, PermissionsExt};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use harness::house;
use harness::library::{Household, Ran, ran};

/// The account `nobody`.
const NOBODY: u32 = 65534;

fn mode(path: &Path) -> u32 {
    fs::metadata(path).unwrap().permissions().mode() & 0o777
}

fn set_mode(path: &Path, mode: u32) {
    fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
}

/// A device without a library, in whose folder's place there is an empty one that anybody may enter.
fn with_open_folder() -> Household {
    let home = Household::nowhere();
    set_mode(home.root().parent().unwrap(), 0o755);
    DirBuilder::new().mode(0o755).create(home.root()).unwrap();
    set_mode(home.root(), 0o755);
    home
}

/// Runs a command as another account; nothing, where this test may not.
fn as_nobody(command: &mut Command) -> Option<Ran> {
    let is_root = fs::metadata("/proc/self").unwrap().uid() == 0;
    is_root.then(|| ran(command.uid(NOBODY).gid(NOBODY).current_dir("/")))
}

fn expect_unreadable(home: &Household) {
    assert_eq!(mode(home.root()), 0o700);
    let beside = home.folder("beside");
    fs::write(&beside, "anybody's").unwrap();
    set_mode(&beside, 0o644);
    let Some(read) = as_nobody(Command::new("cat").arg(&beside)) else {
        return;
    };
    assert_eq!(read.succeeded().stdout, "anybody's");
    let found = as_nobody(Command::new("find").arg(home.root())).unwrap();
    assert_eq!(found.stdout.lines().count(), 1, "{}", found.stdout);
    for name in ["api-token", "library.toml", "ledger", "blobs", "api.sock"] {
        let path = home.root().join(name);
        assert!(path.exists(), "{name}");
        let looked = as_nobody(Command::new("stat").arg(&path)).unwrap();
        assert_ne!(looked.code, Some(0), "{name}: {looked:?}");
    }
}

#[test]
fn system_a_library_created_in_an_existing_folder_is_private() {
    let first = with_open_folder();
    first.run(["init", "--name", "Test"]).succeeded();
    let photos = first.sample("photos", 1);
    first.json(["import".as_ref(), photos.as_os_str()]);
    let bucket = first.folder("bucket");
    fs::create_dir(&bucket).unwrap();
    let node = first.serve();
    expect_unreadable(&first);

    let second = with_open_folder();
    let invitation = first.run(["invite"]).succeeded().stdout;
    let join = ["join", invitation.trim(), "--device", "Laptop"];
    second.run(join).succeeded();
    let _second = second.serve();
    expect_unreadable(&second);

    let url = format!("file://{}", bucket.display());
    first.json(["household", "--encrypt-bucket", "no", "--bucket", &url]);
    house::settle();
    let told = node.client().get("/api/v1/tasks").json()["bucket"].take();
    assert_eq!([&told["originals"], &told["blocks_behind"]], [1, 0]);
    let third = with_open_folder();
    let key = first.recovery_key();
    let mut restore = third.command(["restore", &url, "--device", "New", "--key"]);
    ran(restore.arg(&key)).succeeded();
    let _third = third.serve();
    expect_unreadable(&third);
}

#[test]
fn system_a_library_readable_by_other_accounts_is_made_private_at_its_next_start() {
    let home = Household::found();
    set_mode(home.root().parent().unwrap(), 0o755);
    set_mode(home.root(), 0o755);
    let _node = home.serve();
    expect_unreadable(&home);
}

#[test]
fn system_no_library_is_created_in_a_folder_that_cannot_be_made_private() {
    let home = with_open_folder();
    set_mode(home.root(), 0o777);
    // Where another account can run it.
    let program = home.folder("kinfolio");
    let init = home.command(["init", "--name", "Test"]);
    fs::copy(init.get_program(), &program).unwrap();
    let mut init_there = Command::new(&program);
    init_there.args(init.get_args()).env("HOME", "/nonexistent");
    let Some(refused) = as_nobody(&mut init_there) else {
        return;
    };
    let refused = refused.exited(1);
    assert!(refused.stderr.contains("other accounts"), "{refused:?}");
    assert!(refused.stderr.contains("choose a folder"), "{refused:?}");
    assert_eq!(fs::read_dir(home.root()).unwrap().count(), 0);
}

#[test]
fn system_the_library_of_another_account_is_not_reported_as_missing() {
    let home = Household::found();
    set_mode(home.root().parent().unwrap(), 0o755);
    let program = home.folder("kinfolio");
    let built = harness::library::kinfolio();
    let linked = fs::hard_link(built.get_program(), &program);
    linked
        .or_else(|_| fs::copy(built.get_program(), &program).map(drop))
        .unwrap();
    let commands =
        "status,verify,ledger dump,reindex,recovery-key,init --name Test,serve --api 127.0.0.1:0";
    for args in commands.split(',') {
        let mut command = Command::new(&program);
        command.args(home.command(args.split(' ')).get_args());
        let Some(refused) = as_nobody(command.env("HOME", "/nonexistent")) else {
            return;
        };
        let told = refused.exited(1).stderr;
        assert!(told.contains("another user's library"), "{args}: {told}");
    }
}
