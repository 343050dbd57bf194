//! The part of `discovery` that uses UDP broadcast, for networks that pass no multicast.
//!
//! A member that misses another member broadcasts an announcement, and the members that receive it reply. Both sides
//! then know each other's address. A new device broadcasts a question, to which every device replies.
//!
//! A packet is [`PREFIX`], a byte for its kind, the device's id, and its TCP port. The IP address is the sender's.

use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

use if_addrs::{IfAddr, Ifv4Addr};
use kinfolio_chain::DeviceId;
use kinfolio_transport::Contact;
use socket2::{Domain, Socket, Type};
use tokio::net::UdpSocket;

/// The UDP port of all devices.
pub(super) const PORT: u16 = 8788;

const PREFIX: &[u8] = b"kinfolio";

/// The kind of packet with which a member looks for other members. Only a member gets a reply to it.
const ANNOUNCEMENT: u8 = 0;
/// The kind of packet that answers an announcement or a question. It is sent only to the device that asked.
const REPLY: u8 = 1;
/// The kind of packet with which a new device asks who is there.
const QUESTION: u8 = 2;

/// A question is repeated, because Wi-Fi loses broadcasts.
const ASK_EVERY: Duration = Duration::from_millis(400);

/// Sends and receives announcements.
pub(super) struct Broadcast {
    socket: UdpSocket,
    device: DeviceId,
    /// The TCP port of this device.
    port: u16,
}

impl Broadcast {
    /// Listens at `address`, which other libraries on this machine may share.
    pub(super) fn bind(address: SocketAddr, device: DeviceId, port: u16) -> io::Result<Self> {
        let socket = Socket::new(Domain::IPV4, Type::DGRAM, None)?;
        socket.set_reuse_address(true)?;
        socket.set_broadcast(true)?;
        socket.set_nonblocking(true)?;
        socket.bind(&address.into())?;
        Ok(Self {
            socket: UdpSocket::from_std(socket.into())?,
            device,
            port,
        })
    }

    /// Announces this device on each network in which it listens at `local`.
    pub(super) fn announce(&self, local: SocketAddr) {
        self.send_to_all(local.ip(), ANNOUNCEMENT);
    }

    /// Broadcasts a packet in the network that has the address `from`, or in all networks if `from` is unspecified.
    fn send_to_all(&self, from: IpAddr, kind: u8) {
        for own in own_networks().filter(|own| !own.is_loopback()) {
            if from.is_unspecified() || from == own.ip {
                let broadcast_ip: Ipv4Addr = own.ip | !own.netmask;
                self.send((broadcast_ip, PORT).into(), kind);
            }
        }
    }

    /// Asks all devices in the local networks for a reply every `ASK_EVERY`, and passes each reply to `found`. Returns
    /// only if the socket cannot be opened.
    pub(super) async fn ask_all(mut found: impl FnMut(Contact)) -> io::Result<()> {
        let any = Ipv4Addr::UNSPECIFIED;
        // The asking device does not listen yet, so its packets have dummy values for the id and the port.
        let asking = Self::bind((any, 0).into(), DeviceId([0; 16]), 0)?;
        let mut ticks = tokio::time::interval(ASK_EVERY);
        loop {
            tokio::select! {
                _ = ticks.tick() => asking.send_to_all(any.into(), QUESTION),
                contact = asking.next(|_| true) => found(contact),
            }
        }
    }

    fn send(&self, to: SocketAddr, kind: u8) {
        let packet = [PREFIX, &[kind], &self.device.0, &self.port.to_be_bytes()].concat();
        if let Err(error) = socket2::SockRef::from(&self.socket).send_to(&packet, &to.into()) {
            tracing::debug!(%to, %error, "an announcement was not sent");
        }
    }

    /// Waits for the next announcement or reply of another member, and answers questions in the meantime.
    ///
    /// An announcement gets a reply, which some firewalls let in although they drop broadcasts.
    pub(super) async fn next(&self, is_member: impl Fn(DeviceId) -> bool) -> Contact {
        let mut packet = [0; 64];
        loop {
            let Ok((length, from)) = self.socket.recv_from(&mut packet).await else {
                continue;
            };
            let Some((kind, device, port)) = parse(&packet[..length]) else {
                continue;
            };
            if kind == QUESTION {
                // The reply reveals this device's id and port, which multicast shows to the local network anyway. If a
                // router forwards the UDP port, senders from outside must not learn them.
                if is_local(from.ip()) {
                    self.send(from, REPLY);
                }
            } else if device != self.device && is_member(device) {
                if kind == ANNOUNCEMENT {
                    self.send(from, REPLY);
                }
                let addresses = vec![SocketAddr::new(from.ip(), port).into()];
                return Contact { device, addresses };
            }
        }
    }
}

/// The IPv4 address and netmask of each interface of this machine.
fn own_networks() -> impl Iterator<Item = Ifv4Addr> {
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default().into_iter();
    interfaces.filter_map(|interface| match interface.addr {
        IfAddr::V4(own) => Some(own),
        IfAddr::V6(_) => None,
    })
}

/// Whether `sender` is in the same subnet as one of this machine's interfaces.
fn is_local(sender: IpAddr) -> bool {
    own_networks()
        .any(|own| matches!(sender, IpAddr::V4(ip) if ip & own.netmask == own.ip & own.netmask))
}

/// The kind, the device's id and the TCP port in a packet. Further bytes are ignored, because later versions may append
/// fields.
fn parse(packet: &[u8]) -> Option<(u8, DeviceId, u16)> {
    let (kind, rest) = packet.strip_prefix(PREFIX)?.split_first()?;
    let (device, rest) = rest.split_first_chunk()?;
    Some((
        *kind,
        DeviceId(*device),
        u16::from_be_bytes(*rest.first_chunk()?),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_new_device_gets_a_reply_to_its_question_and_is_not_taken_for_a_member() {
        let at = |port: u16| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let [member, newcomer] =
            [1, 2].map(|n| Broadcast::bind(at(0), DeviceId([n; 16]), n.into()).unwrap());
        newcomer.send(member.socket.local_addr().unwrap(), QUESTION);
        tokio::select! {
            found = member.next(|_| true) => panic!("a question is no announcement: {found:?}"),
            found = newcomer.next(|_| true) => assert_eq!(found.addresses, [at(1).into()]),
        }
        assert!(!is_local("203.0.113.77".parse().unwrap()));
    }

    #[tokio::test]
    async fn members_learn_each_others_addresses_and_ignore_everything_else() {
        let at = |port: u16| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let [one, two, stranger] =
            [1, 2, 3].map(|n| Broadcast::bind(at(0), DeviceId([n; 16]), n.into()).unwrap());
        let to = two.socket.local_addr().unwrap();
        stranger.socket.send_to(PREFIX, to).await.unwrap();
        for sender in [&stranger, &two, &one] {
            sender.send(to, ANNOUNCEMENT);
        }
        for (here, there) in [(&two, &one), (&one, &two)] {
            let found = here.next(|device| device != stranger.device).await;
            assert_eq!(
                (found.device, found.addresses),
                (there.device, vec![at(there.port).into()])
            );
        }
    }
}
