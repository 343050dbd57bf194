//! Announces this device by UDP broadcast, for networks that pass no multicast.
//!
//! A packet is [`PREFIX`], a byte that is 1 in a reply, the device's id, and its port. The IP address is the sender's.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};

use if_addrs::IfAddr;
use kinfolio_chain::DeviceId;
use kinfolio_transport::Contact;
use socket2::{Domain, Socket, Type};
use tokio::net::UdpSocket;

/// The UDP port of all devices.
pub(super) const PORT: u16 = 8788;

const PREFIX: &[u8] = b"kinfolio";

/// Sends and receives announcements.
pub(super) struct Broadcast {
    socket: UdpSocket,
    device: DeviceId,
    /// The TCP port of this device.
    port: u16,
}

impl Broadcast {
    /// Listens at `at`, which other libraries on this machine may share.
    pub(super) fn bind(at: SocketAddr, device: DeviceId, port: u16) -> io::Result<Self> {
        let socket = Socket::new(Domain::IPV4, Type::DGRAM, None)?;
        socket.set_reuse_address(true)?;
        socket.set_broadcast(true)?;
        socket.set_nonblocking(true)?;
        socket.bind(&at.into())?;
        Ok(Self {
            socket: UdpSocket::from_std(socket.into())?,
            device,
            port,
        })
    }

    /// Announces this device on each network in which it listens at `local`.
    pub(super) fn announce(&self, local: SocketAddr) {
        for interface in if_addrs::get_if_addrs().unwrap_or_default() {
            if let IfAddr::V4(own) = interface.addr
                && !own.is_loopback()
                && (local.ip().is_unspecified() || local.ip() == own.ip)
            {
                let all: Ipv4Addr = own.ip | !own.netmask;
                self.send((all, PORT).into(), false);
            }
        }
    }

    fn send(&self, to: SocketAddr, is_reply: bool) {
        let packet = [
            PREFIX,
            &[is_reply.into()],
            &self.device.0,
            &self.port.to_be_bytes(),
        ]
        .concat();
        if let Err(error) = socket2::SockRef::from(&self.socket).send_to(&packet, &to.into()) {
            tracing::debug!(%to, %error, "an announcement was not sent");
        }
    }

    /// The next announcement of another member. It gets a reply, which some firewalls let in although they drop
    /// broadcasts.
    pub(super) async fn next(&self, is_member: impl Fn(DeviceId) -> bool) -> Contact {
        let mut packet = [0; 64];
        loop {
            if let Ok((length, from)) = self.socket.recv_from(&mut packet).await
                && let Some((is_reply, device, port)) = parse(&packet[..length])
                && device != self.device
                && is_member(device)
            {
                if !is_reply {
                    self.send(from, true);
                }
                let addresses = vec![SocketAddr::new(from.ip(), port).into()];
                return Contact { device, addresses };
            }
        }
    }
}

/// Later versions may append fields.
fn parse(packet: &[u8]) -> Option<(bool, DeviceId, u16)> {
    let (is_reply, rest) = packet.strip_prefix(PREFIX)?.split_first()?;
    let (device, rest) = rest.split_first_chunk()?;
    Some((
        *is_reply != 0,
        DeviceId(*device),
        u16::from_be_bytes(*rest.first_chunk()?),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn members_learn_each_others_addresses_and_ignore_everything_else() {
        let at = |port: u16| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let [one, two, stranger] =
            [1, 2, 3].map(|n| Broadcast::bind(at(0), DeviceId([n; 16]), n.into()).unwrap());
        let to = two.socket.local_addr().unwrap();
        stranger.socket.send_to(PREFIX, to).await.unwrap();
        for sender in [&stranger, &two, &one] {
            sender.send(to, false);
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
