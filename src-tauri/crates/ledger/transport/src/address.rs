//! Where a device listens: an IP address or a DNS name, with a port. A name is looked up at each
//! attempt to connect, so it may point to another IP address at any time.

use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;

/// Maximum length of a DNS name in bytes.
const NAME_BYTES_MAX: usize = 253;

/// Maximum length of the part between two dots of a DNS name, in bytes.
const LABEL_BYTES_MAX: usize = 63;

/// An address of a device.
#[derive(Clone, Debug, PartialEq, Eq, derive_more::Display, derive_more::From)]
pub enum Address {
    /// An IP address and a port.
    #[from]
    Ip(SocketAddr),
    /// A DNS name and a port.
    #[display("{}:{_1}", _0.0)]
    Name(HostName, u16),
}

/// A valid DNS name, in lower case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostName(String);

/// A text that is not an address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "{0:?} is not an address: write an IP address or a DNS name, such as 203.0.113.7:8788, [2001:db8::7]:8788 or \
    nas.example.org:8788"
)]
pub struct ParseAddressError(String);

impl Address {
    /// Reads an address whose port may be left out, in which case it is `port`.
    ///
    /// # Errors
    /// It is neither an IP address nor a DNS name.
    pub fn parse_with_port(text: &str, port: u16) -> Result<Self, ParseAddressError> {
        let bare = text.strip_prefix('[').and_then(|ip| ip.strip_suffix(']'));
        match bare.unwrap_or(text).parse::<IpAddr>() {
            Ok(ip) => Ok(Self::Ip(SocketAddr::new(ip, port))),
            Err(_) if text.contains(':') => text.parse(),
            Err(_) => Ok(Self::Name(text.parse()?, port)),
        }
    }

    /// The IP address and the port, unless it is a name.
    pub fn socket(&self) -> Option<SocketAddr> {
        match self {
            Self::Ip(socket) => Some(*socket),
            Self::Name(..) => None,
        }
    }

    /// Whether it is a DNS name.
    pub fn is_name(&self) -> bool {
        matches!(self, Self::Name(..))
    }

    /// Its port.
    pub fn port(&self) -> u16 {
        match self {
            Self::Ip(socket) => socket.port(),
            Self::Name(_, port) => *port,
        }
    }
}

impl FromStr for Address {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        let named = || {
            let (name, port) = text.rsplit_once(':')?;
            Some(Self::Name(name.parse().ok()?, port.parse().ok()?))
        };
        let address = text.parse().ok().map(Self::Ip).or_else(named);
        address.ok_or_else(|| ParseAddressError(text.to_owned()))
    }
}

impl HostName {
    /// The name: at most 253 ASCII characters.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for HostName {
    type Err = ParseAddressError;

    fn from_str(text: &str) -> Result<Self, ParseAddressError> {
        // Names of containers may contain underscores.
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        let is_label = |label: &str| {
            (1..=LABEL_BYTES_MAX).contains(&label.len()) && label.bytes().all(is_allowed)
        };
        let labels = text.strip_suffix('.').unwrap_or(text);
        // Digits alone are a mistyped IP address, or a port.
        let is_number = labels
            .bytes()
            .all(|byte| byte.is_ascii_digit() || byte == b'.');
        if text.len() <= NAME_BYTES_MAX && labels.split('.').all(is_label) && !is_number {
            Ok(Self(text.to_ascii_lowercase()))
        } else {
            Err(ParseAddressError(text.to_owned()))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_read_with_and_without_a_port() {
        let check = |text: &str, expect: Option<&str>| {
            let read = Address::parse_with_port(text, 8788).ok();
            assert_eq!(read.as_ref().map(Address::to_string).as_deref(), expect);
            assert_eq!(expect.and_then(|text| text.parse().ok()), read);
        };
        check("203.0.113.7", Some("203.0.113.7:8788"));
        check("203.0.113.7:9", Some("203.0.113.7:9"));
        check("2001:db8::7", Some("[2001:db8::7]:8788"));
        check("[2001:db8::7]", Some("[2001:db8::7]:8788"));
        check("[2001:db8::7]:9", Some("[2001:db8::7]:9"));
        check("NAS.example.org.", Some("nas.example.org.:8788"));
        check("photos_1:9", Some("photos_1:9"));
        let long = ["a"; 128].join(".");
        for wrong in [
            "", ":9", "9", "a b", "a..b", "a:", "a:65536", "1.2.3", "http://a", "ä", &long,
        ] {
            check(wrong, None);
        }
    }
}
