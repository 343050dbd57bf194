//! `kinfolio serve` without a person: it founds or joins a household, is reached by a name, and keeps its vote as long
//! as its volume is kept.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use harness::http::Client;
use harness::library::{Household, eventually, kinfolio, ran, wait};
use kinfolio_node::{Address, Invitation};
use serde_json::Value;
use tempfile::TempDir;

/// The volume of a server: the library, and beside it the record of the last run.
struct Volume(TempDir);

/// A server that may not be ready yet; killed when dropped.
struct Server {
    child: Child,
    /// The file with its stdout and stderr.
    output: PathBuf,
}

impl Volume {
    fn empty() -> Self {
        Self(TempDir::new().unwrap())
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = kinfolio();
        command.env("KINFOLIO_DATA", self.path("library"));
        command.env("XDG_STATE_HOME", self.path("state"));
        command.env("KINFOLIO_PEER", "127.0.0.1:0");
        command.args(args);
        command
    }

    fn serve_command(&self, variables: &[(&str, &str)]) -> Command {
        let mut command = self.command(&["serve", "--api", "127.0.0.1:0"]);
        command.envs(variables.iter().copied());
        command
    }

    fn serve(&self, variables: &[(&str, &str)]) -> Server {
        let output = self.path("output");
        let file = File::create(&output).unwrap();
        let mut command = self.serve_command(variables);
        command.stdout(file.try_clone().unwrap()).stderr(file);
        let child = command.spawn().unwrap();
        Server { child, output }
    }

    fn invite(&self) -> String {
        ran(&mut self.command(&["invite"])).succeeded().stdout
    }

    fn ledger(&self) -> Value {
        let client = Client::at_socket(&self.path("library/api.sock"));
        client.get("/api/v1/ledger").is(200).json()
    }
}

impl Server {
    /// Waits for the line that contains `text`.
    fn says(&self, text: &str) -> String {
        eventually(text, || {
            let said = fs::read_to_string(&self.output).unwrap();
            let mut lines = said.split_inclusive('\n');
            let line = lines.find(|line| line.contains(text) && line.ends_with('\n'));
            line.map(str::to_owned)
        })
    }

    /// Waits until it serves. Returns a value of its first line, such as `peer=`.
    fn ready(&self, key: &str) -> String {
        let line = self.says("ready api=");
        let mut words = line.split_whitespace();
        let value = words.find_map(|word| word.strip_prefix(key));
        value.unwrap().to_owned()
    }

    fn terminate(mut self) {
        ran(Command::new("kill").arg(self.child.id().to_string())).succeeded();
        assert!(wait(&mut self.child).success());
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn text(path: &Path) -> &str {
    path.to_str().unwrap()
}

/// Replaces the file at once, as a container platform does with a secret.
fn put_secret(path: &Path, content: &str) {
    let draft = path.with_extension("new");
    fs::write(&draft, content).unwrap();
    fs::rename(draft, path).unwrap();
}

fn wait_for_two_voters(volume: &Volume) {
    eventually("two devices vote", || {
        let ledger = volume.ledger();
        let members = ledger["members"].as_array().unwrap();
        let voters = members.iter().filter(|one| one["role"] == "voter").count();
        (voters == 2 && ledger["standing"] == "good" && ledger["quorum"] == true).then_some(())
    });
}

#[test]
fn system_servers_with_the_same_options_form_one_household_and_keep_their_votes() {
    let first = Volume::empty();
    let second = Volume::empty();
    let start = |volume: &Volume, device: &str, peer: &str| {
        volume.serve(&[
            ("KINFOLIO_FOUND", "Home"),
            ("KINFOLIO_FOUNDER", "nas-0"),
            ("KINFOLIO_DEVICE", device),
            ("KINFOLIO_JOIN_FILE", text(&volume.path("invitation"))),
            ("KINFOLIO_PEER", peer),
        ])
    };
    let joiner = start(&second, "nas-1", "127.0.0.1:0");
    joiner.says("waiting to join: there is no invitation in");
    assert!(!second.path("library").exists());
    let founder = start(&first, "nas-0", "127.0.0.1:0");
    let peer = founder.ready("peer=");
    let invitation = first.invite();
    put_secret(&second.path("invitation"), &invitation);
    joiner.says("\"nas-1\" is now a device of the household \"Home\"");
    let devices = [founder.ready("device="), joiner.ready("device=")];
    wait_for_two_voters(&second);
    let said = fs::read_to_string(&joiner.output).unwrap();
    assert!(!said.contains(invitation.trim()), "{said}");

    // The options and the used invitation are still there at the next start.
    founder.terminate();
    drop(joiner);
    let joiner = start(&second, "nas-1", "127.0.0.1:0");
    assert_eq!(joiner.ready("device="), devices[1]);
    assert_eq!(second.ledger()["standing"], "good");
    let founder = start(&first, "nas-0", &peer);
    assert_eq!(founder.ready("device="), devices[0]);
    wait_for_two_voters(&first);

    joiner.terminate();
    founder.terminate();
    let copy = Volume::empty();
    let mut copying = Command::new("cp");
    ran(copying.arg("-a").arg(second.path(".")).arg(copy.path(""))).succeeded();
    let copied = copy.serve(&[]);
    copied.says("this device does not vote");
    assert_ne!(copy.ledger()["standing"], "good");
}

#[test]
fn system_a_server_does_not_start_without_a_writable_record_and_keeps_its_vote() {
    let volume = Volume::empty();
    let blocked = volume.path("a file");
    fs::write(&blocked, "").unwrap();
    let found = ("KINFOLIO_FOUND", "Home");
    let refuses = |state: &Path| {
        let variables = [found, ("XDG_STATE_HOME", text(state))];
        let said = ran(&mut volume.serve_command(&variables)).exited(1).stderr;
        for part in [
            "record of this device's last run",
            text(state),
            "XDG_STATE_HOME",
        ] {
            assert!(said.contains(part), "{said}");
        }
    };
    refuses(&blocked);
    assert!(!volume.path("library").exists());
    let server = volume.serve(&[found]);
    let device = server.ready("device=");
    server.terminate();
    refuses(&blocked);

    // The folder is writable, but one file of the record is not.
    let end = volume.path(&format!("state/kinfolio/devices/{device}.end"));
    fs::remove_file(&end).unwrap();
    fs::create_dir(&end).unwrap();
    refuses(&volume.path("state"));
    fs::remove_dir(&end).unwrap();
    let server = volume.serve(&[]);
    assert_eq!(server.ready("device="), device);
    assert_eq!(volume.ledger()["standing"], "good");
}

#[test]
fn system_a_device_is_invited_and_found_again_by_its_name() {
    let first = Volume::empty();
    let second = Volume::empty();
    let advertise = ("KINFOLIO_ADVERTISE", "LocalHost, 127.0.0.1:1");
    let founder = first.serve(&[("KINFOLIO_FOUND", "Home"), advertise]);
    let peer = founder.ready("peer=");
    let name = peer.replace("127.0.0.1", "localhost");
    let mut invitation: Invitation = first.invite().parse().unwrap();
    let addresses: Vec<_> = invitation
        .addresses
        .iter()
        .map(Address::to_string)
        .collect();
    assert_eq!(addresses, [&name, "127.0.0.1:1", &peer]);

    invitation.addresses.truncate(1);
    let file = second.path("invitation");
    fs::write(&file, format!("{invitation}\n")).unwrap();
    let mut join = second.command(&["join", "-", "--device", "Laptop"]);
    ran(join.stdin(File::open(file).unwrap())).succeeded();
    let known = second.path("library/identity/household.addresses");
    let line = fs::read_to_string(&known).unwrap();
    assert!(line.contains(&name), "{line}");
    fs::write(&known, format!("{} {name}\n", founder.ready("device="))).unwrap();
    let joiner = second.serve(&[]);
    joiner.ready("device=");
    wait_for_two_voters(&second);
}

#[test]
fn system_an_invitation_with_many_long_names_can_still_be_read() {
    let volume = Volume::empty();
    let label = "a".repeat(60);
    let names: Vec<_> = (0..4)
        .map(|n| format!("{label}.{label}.{label}.n{n}.invalid"))
        .collect();
    let server = volume.serve(&[
        ("KINFOLIO_FOUND", "Home"),
        ("KINFOLIO_ADVERTISE", &names.join(",")),
    ]);
    let peer = server.ready("peer=");
    let invitation: Invitation = volume.invite().parse().unwrap();
    assert!(invitation.addresses[0].to_string().starts_with(&names[0]));
    assert_eq!(invitation.addresses.last().unwrap().to_string(), peer);
}

#[test]
fn system_a_server_waits_for_its_inviter_and_ends_on_a_signal_or_a_refusal() {
    let home = Household::found();
    let volume = Volume::empty();
    let node = home.serve();
    let file = volume.path("invitation");
    put_secret(&file, &home.run(["invite"]).succeeded().stdout);
    node.terminate();
    // An invitation comes before founding.
    let variables = [
        ("KINFOLIO_JOIN_FILE", text(&file)),
        ("KINFOLIO_FOUND", "Other"),
    ];
    let server = volume.serve(&variables);
    server.says("waiting to join: ");
    server.terminate();

    // The invitation has ended with the process that gave it.
    let _node = home.serve();
    let said = ran(&mut volume.serve_command(&variables)).exited(1).stderr;
    let expect = format!("cannot join with the invitation in {}", file.display());
    assert!(said.contains(&expect), "{said}");
    put_secret(&file, "kinfolio1damaged");
    let said = ran(&mut volume.serve_command(&variables)).exited(1).stderr;
    assert!(said.contains(&expect) && said.contains("damaged"), "{said}");
    assert!(!volume.path("library/library.toml").exists());
}

#[test]
fn system_wrong_options_and_input_are_explained() {
    let volume = Volume::empty();
    for wrong in ["0.0.0.0", "nas:0", "http://nas", "nas:99999", "8788"] {
        let serve = &mut volume.serve_command(&[("KINFOLIO_ADVERTISE", wrong)]);
        let said = ran(serve).exited(2).stderr;
        assert!(
            said.contains(wrong) && said.contains("--advertise"),
            "{said}"
        );
    }
    let said = ran(&mut volume.serve_command(&[])).exited(1).stderr;
    assert!(said.contains("kinfolio init"), "{said}");
    let mut join = volume.command(&["join", "-"]);
    let said = ran(join.stdin(Stdio::null())).exited(1).stderr;
    assert!(said.contains("not an invitation"), "{said}");

    fs::create_dir(volume.path("library")).unwrap();
    fs::write(volume.path("library/letter.txt"), "mine").unwrap();
    let serve = &mut volume.serve_command(&[("KINFOLIO_FOUND", "Home")]);
    let said = ran(serve).exited(1).stderr;
    assert!(said.contains("not empty"), "{said}");
    assert_eq!(fs::read_dir(volume.path("library")).unwrap().count(), 1);
}
