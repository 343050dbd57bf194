//! The port for other devices: who comes to it with nonsense or with a stolen key is counted in
//! `/metrics`, and the node serves on.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use harness::house;
use harness::http::Client;
use harness::library::{Household, TIMEOUT};
use kinfolio_transport::{Dialer, Identity, LinkEvent, PeerMessage, RefusalCode};

fn append(node: &Client, text: &str) {
    let receipt = node.ask("POST", "/api/v1/ledger/entries", &[], text.as_bytes());
    node.wait_for_commit(&receipt.is(200).json());
}

#[test]
fn system_garbage_on_the_peer_port_is_counted_and_the_node_keeps_serving() {
    let home = Household::found();
    let serving = home.serve();
    let node = serving.client();
    let address = peer_address(&serving.ready);
    assert_eq!(node.metric("rejected_total").unwrap(), 0);
    for nonsense in [&b"GET / HTTP/1.1\r\n\r\n"[..], &[0x16; 70_000]] {
        let mut socket = TcpStream::connect(address).unwrap();
        socket.set_read_timeout(Some(TIMEOUT)).unwrap();
        // It may hang up before it has heard everything, and does without an answer.
        let _ = socket.write_all(nonsense);
        let _ = socket.read_to_end(&mut Vec::new());
    }
    house::settle();
    assert_eq!(node.metric("rejected_total").unwrap(), 2);
    assert_eq!(node.metric("refused_total").unwrap(), 0);
    append(&node, "after the nonsense");
    assert!(serving.terminate().success());
}

/// A person who copies a device's folder can show its key, to that very device too.
#[test]
fn system_a_copy_of_this_device_is_rejected_notified_and_counted() {
    let home = Household::found();
    let serving = home.serve();
    let node = serving.client();
    append(&node, "before the copy");
    assert_eq!(node.metric("refused_total").unwrap(), 0);
    let text = std::fs::read_to_string(home.root().join("identity/device.key")).unwrap();
    let key: [u8; 32] = hex::decode(text.trim()).unwrap().try_into().unwrap();
    let identity = Arc::new(Identity::new(&SigningKey::from_bytes(&key)).unwrap());
    let address = peer_address(&serving.ready);
    let told = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let (heard, mut events) = tokio::sync::mpsc::channel(64);
        let _dialer = Dialer::spawn(
            Arc::clone(&identity),
            identity.device(),
            vec![address.into()],
            heard,
        );
        let mut held = Vec::new();
        let told = async {
            loop {
                match events.recv().await.unwrap() {
                    LinkEvent::Up { link, .. } => {
                        let fetch = PeerMessage::Fetch { from: 0, limit: 1 };
                        link.send(&fetch).unwrap();
                        // A link ends with its last sender.
                        held.push(link);
                    }
                    LinkEvent::Received {
                        message: PeerMessage::Refused { code, detail, .. },
                        ..
                    } => break (code, detail),
                    _ => {}
                }
            }
        };
        tokio::time::timeout(TIMEOUT, told).await.unwrap()
    });
    assert_eq!(told.0, RefusalCode::Clone, "{}", told.1);
    assert_eq!(node.metric("refused_total").unwrap(), 1);
    append(&node, "after the copy");
}

/// Where a node that is ready listens for other devices.
fn peer_address(ready: &str) -> SocketAddr {
    let mut words = ready.split_whitespace();
    let address = words.find_map(|word| word.strip_prefix("peer="));
    address.unwrap().parse().unwrap()
}
