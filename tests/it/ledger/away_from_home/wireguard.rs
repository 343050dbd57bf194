//! Real WireGuard on the machines of a switch. It is set up through the control socket of `wireguard-go`, whose
//! protocol is described at <https://www.wireguard.com/xplatform/>.

use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use ed25519_dalek::SigningKey;
use harness::network::Switch;

/// The UDP port of the VPN's server.
const PORT: u16 = 51820;

/// A machine's end of the VPN. Dropping it ends the program, and the interface goes with that.
pub(super) struct Tunnel {
    program: Child,
    socket: PathBuf,
}

/// A machine's address inside the VPN.
pub(super) fn address(machine: u8) -> String {
    format!("10.88.0.{}", machine + 1)
}

impl Tunnel {
    /// The server, which passes packets between these clients.
    pub(super) fn server(switch: &Switch, machine: u8, clients: &[u8]) -> Self {
        let mut settings = vec![format!("listen_port={PORT}")];
        for &client in clients {
            settings.extend([peer(client), format!("allowed_ip={}/32", address(client))]);
        }
        let mut forward = Command::new("sh");
        forward.args(["-c", "echo 1 > /proc/sys/net/ipv4/ip_forward"]);
        assert!(switch.on(machine, &forward).status().unwrap().success());
        Self::start(switch, machine, &settings)
    }

    /// A client of the machine `server`, which it reaches at the address `at` outside the VPN.
    pub(super) fn client(switch: &Switch, machine: u8, server: u8, at: &str) -> Self {
        let settings = [
            peer(server),
            format!("endpoint={at}:{PORT}"),
            "allowed_ip=10.88.0.0/24".to_owned(),
            "persistent_keepalive_interval=1".to_owned(),
        ];
        Self::start(switch, machine, &settings)
    }

    fn start(switch: &Switch, machine: u8, settings: &[String]) -> Self {
        // All namespaces share the folder with the sockets, so the interface needs a name that no other one has.
        let name = switch.name_of(machine);
        let mut command = switch.on(
            machine,
            Command::new("wireguard-go").args(["--foreground", name]),
        );
        command.env("LOG_LEVEL", "verbose").stdout(Stdio::piped());
        let mut tunnel = Self {
            program: command.spawn().unwrap(),
            socket: PathBuf::from(format!("/var/run/wireguard/{name}.sock")),
        };
        let mut log = BufReader::new(tunnel.program.stdout.take().unwrap())
            .lines()
            .map_while(Result::ok);
        let has_started = log.any(|line| line.contains("UAPI listener started"));
        assert!(has_started, "wireguard-go does not start");
        std::thread::spawn(move || log.for_each(drop));

        let private = hex::encode(key(machine).to_scalar_bytes());
        let mut control = UnixStream::connect(&tunnel.socket).unwrap();
        let request = format!("set=1\nprivate_key={private}\n{}\n\n", settings.join("\n"));
        control.write_all(request.as_bytes()).unwrap();
        let answer = BufReader::new(control).lines().next().unwrap().unwrap();
        assert_eq!(answer, "errno=0");
        switch.configure(
            machine,
            &format!("addr add {}/24 dev {name}", address(machine)),
        );
        switch.configure(machine, &format!("link set {name} up"));
        tunnel
    }
}

impl Drop for Tunnel {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
        let _ = std::fs::remove_file(&self.socket);
    }
}

/// WireGuard's keys are on the same curve as these, in another form.
fn key(machine: u8) -> SigningKey {
    SigningKey::from_bytes(&[machine; 32])
}

/// The line that begins the settings about another machine.
fn peer(machine: u8) -> String {
    let public = key(machine).verifying_key().to_montgomery();
    format!("public_key={}", hex::encode(public.to_bytes()))
}
