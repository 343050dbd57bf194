//! Where a request comes from, and whether others could read it on the way. Only trusted proxies can say that.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::str::FromStr;

use axum::http::{HeaderMap, StatusCode, header};
use ipnet::IpNet;
use kinfolio_api_types::Problem;
use kinfolio_http_server::serve::Peer;

/// The address of a reverse proxy, or a network of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrustedProxy(IpNet);

/// The text is neither an address nor a network.
#[derive(Debug, thiserror::Error)]
#[error("write the proxy's IP address or network, such as 127.0.0.1 or 10.0.0.0/8")]
pub struct ParseProxyError;

impl FromStr for TrustedProxy {
    type Err = ParseProxyError;

    fn from_str(text: &str) -> Result<Self, ParseProxyError> {
        let text = text.trim();
        let one = || {
            text.parse()
                .map(|address: IpAddr| address.to_canonical().into())
        };
        text.parse()
            .or_else(|_| one())
            .map(Self)
            .map_err(|_| ParseProxyError)
    }
}

/// The browser or program that has sent a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    /// Its address, as trusted proxies tell it.
    pub address: IpAddr,
    /// Whether it uses HTTPS, here or at a trusted proxy.
    pub is_https: bool,
    /// Whether the request was encrypted, or never left this machine.
    is_secure: bool,
    /// The host and port that the client asked for.
    host: Option<String>,
}

impl Client {
    /// The window, or a command on this machine.
    pub(crate) const LOCAL: Self = Self {
        address: IpAddr::V4(Ipv4Addr::LOCALHOST),
        is_https: false,
        is_secure: true,
        host: None,
    };

    /// The client of a request that came from `peer`.
    pub fn of(peer: Option<&Peer>, headers: &HeaderMap, proxies: &[TrustedProxy]) -> Self {
        let is_trusted = |address: IpAddr| proxies.iter().any(|proxy| proxy.0.contains(&address));
        let mut address = peer.map_or(Ipv4Addr::UNSPECIFIED.into(), |peer| {
            peer.address.to_canonical()
        });
        let is_proxied = is_trusted(address);
        // Each proxy appends to these lists. What stands before the part of a trusted proxy comes from the client.
        let last_first = |name: &str| {
            let lines = headers
                .get_all(name)
                .iter()
                .rev()
                .filter(move |_| is_proxied);
            lines.flat_map(|line| line.to_str().unwrap_or_default().rsplit(',').map(str::trim))
        };
        for hop in last_first("x-forwarded-for") {
            let with_port = || hop.parse().map(|socket: SocketAddr| socket.ip());
            let hop: IpAddr = hop
                .parse()
                .or_else(|_| with_port())
                .unwrap_or(Ipv4Addr::UNSPECIFIED.into());
            address = hop.to_canonical();
            if !is_trusted(address) {
                break;
            }
        }
        let scheme = last_first("x-forwarded-proto").next();
        let is_tls = peer.is_some_and(|peer| peer.is_tls);
        let is_https = scheme.map_or(is_tls, |scheme| scheme.eq_ignore_ascii_case("https"));
        let host = || headers.get(header::HOST)?.to_str().ok();
        // A trusted proxy that names no scheme counts as secure.
        Self {
            address,
            is_https,
            is_secure: is_https || address.is_loopback() || (is_proxied && scheme.is_none()),
            host: last_first("x-forwarded-host")
                .next()
                .or_else(host)
                .map(str::to_owned),
        }
    }

    /// Whether a page at this origin is Kinfolio's own.
    pub(crate) fn is_own_origin(&self, origin: &str) -> bool {
        let authority = origin.split_once("://").map(|(_, authority)| authority);
        authority.is_some() && authority == self.host.as_deref()
    }

    /// The address at which the client has reached Kinfolio, such as `https://photos.lan:8787`.
    pub fn origin(&self) -> Option<String> {
        let scheme = if self.is_https { "https" } else { "http" };
        self.host.as_ref().map(|host| format!("{scheme}://{host}"))
    }

    /// Refuses requests that others in the network could have read.
    pub fn expect_secure(&self) -> Result<(), Problem> {
        if self.is_secure {
            Ok(())
        } else {
            Err(Problem::new(
                StatusCode::FORBIDDEN,
                "tls_required",
                "passwords and tokens need an encrypted connection: use https:// with the same address and port",
            ))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The client's address, with `s` if it uses HTTPS, and `!` if it is not secure.
    fn client(peer: &str, lines: &[(&'static str, &str)]) -> String {
        let proxies = ["10.0.0.0/24", "::1"].map(|proxy| proxy.parse().unwrap());
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, value.parse().unwrap());
        }
        let address = peer.parse().unwrap();
        let is_tls = false;
        let client = Client::of(Some(&Peer { address, is_tls }), &headers, &proxies);
        let https = if client.is_https { " s" } else { "" };
        let open = if client.is_secure { "" } else { " !" };
        format!("{}{https}{open}", client.address)
    }

    #[test]
    fn only_trusted_proxies_can_set_the_client_address() {
        const FOR: &str = "x-forwarded-for";
        const HTTPS: (&str, &str) = ("x-forwarded-proto", "https");
        const HTTP: (&str, &str) = ("x-forwarded-proto", "http");
        assert_eq!(client("127.0.0.1", &[]), "127.0.0.1");
        assert_eq!(client("::ffff:127.0.0.1", &[]), "127.0.0.1");
        assert_eq!(
            client("192.0.2.1", &[(FOR, "127.0.0.1"), HTTPS]),
            "192.0.2.1 !"
        );
        assert_eq!(
            client("10.0.0.2", &[(FOR, "192.0.2.1"), HTTPS]),
            "192.0.2.1 s"
        );
        assert_eq!(
            client("::1", &[(FOR, "192.0.2.1:5000"), HTTP]),
            "192.0.2.1 !"
        );
        assert_eq!(client("10.0.0.2", &[(FOR, "192.0.2.1")]), "192.0.2.1");
        assert_eq!(
            client("10.0.0.2", &[(FOR, "127.0.0.1, 192.0.2.1, 10.0.0.3"), HTTP]),
            "192.0.2.1 !"
        );
        assert_eq!(
            client(
                "10.0.0.2",
                &[(FOR, "127.0.0.1"), (FOR, "192.0.2.1"), HTTPS, HTTP]
            ),
            "192.0.2.1 !"
        );
        assert_eq!(
            client("::1", &[(FOR, "127.0.0.1, unknown"), HTTP]),
            "0.0.0.0 !"
        );
    }
}
