//! The part of `discovery` that uses multicast DNS. Each device registers a service whose name is its id, and browses
//! for the services of other devices.

use std::net::{IpAddr, SocketAddr};

use kinfolio_chain::DeviceId;
use kinfolio_transport::Contact;
use mdns_sd::{Receiver, ResolvedService, ServiceDaemon, ServiceEvent, ServiceInfo};

/// The mDNS service type (RFC 6763).
const SERVICE: &str = "_kinfolio._tcp.local.";

/// Announces this device and listens for others until it is dropped.
pub(super) struct Multicast {
    daemon: ServiceDaemon,
    found: Receiver<ServiceEvent>,
}

impl Multicast {
    /// Announces that `device` listens at `local`.
    pub(super) fn announce(device: DeviceId, local: SocketAddr) -> Result<Self, mdns_sd::Error> {
        let daemon = ServiceDaemon::new()?;
        let name = device.to_string();
        let ip = local.ip();
        let port = local.port();
        let host = format!("kinfolio-{}.local.", &name[..8]);
        let is_wildcard = ip.is_unspecified();
        let ips = if is_wildcard { Vec::new() } else { vec![ip] };
        let no_properties: &[(&str, &str)] = &[];
        let mut info = ServiceInfo::new(SERVICE, &name, &host, &ips[..], port, no_properties)?;
        if is_wildcard {
            // The daemon follows changes of the machine's addresses and announces the new ones.
            info = info.enable_addr_auto();
        }
        daemon.register(info)?;
        let found = daemon.browse(SERVICE)?;
        Ok(Self { daemon, found })
    }

    /// Passes each device that announces itself to `found`, without announcing this device. Returns only if the mDNS
    /// daemon cannot be started.
    pub(super) async fn listen(mut found: impl FnMut(Contact)) -> Result<(), mdns_sd::Error> {
        let daemon = ServiceDaemon::new()?;
        let listening = Self {
            found: daemon.browse(SERVICE)?,
            daemon,
        };
        loop {
            found(listening.next().await);
        }
    }

    /// The next device that is found. Never returns once the daemon has ended.
    pub(super) async fn next(&self) -> Contact {
        while let Ok(event) = self.found.recv_async().await {
            if let ServiceEvent::ServiceResolved(service) = event
                && let Some(contact) = contact(&service)
            {
                return contact;
            }
        }
        std::future::pending().await
    }
}

impl Drop for Multicast {
    fn drop(&mut self) {
        // The daemon withdraws the announcement as it shuts down. Nothing waits for that.
        let _ = self.daemon.shutdown();
    }
}

/// The device and the addresses in an mDNS service. `None` if the service's name is not a device id.
fn contact(service: &ResolvedService) -> Option<Contact> {
    let name = service.fullname.strip_suffix(SERVICE)?.strip_suffix('.')?;
    let device = name.parse().ok()?;
    let addresses = service.addresses.iter().map(mdns_sd::ScopedIp::to_ip_addr);
    // A link-local address is useless without its zone.
    let is_usable = |ip: &IpAddr| !matches!(ip, IpAddr::V6(v6) if v6.is_unicast_link_local());
    let mut addresses: Vec<_> = addresses
        .filter(is_usable)
        .map(|ip| SocketAddr::new(ip, service.port))
        .collect();
    addresses.sort_by_key(|address| (address.ip().is_loopback(), address.is_ipv6()));
    let addresses = addresses.into_iter().map(Into::into).collect();
    Some(Contact { device, addresses })
}
