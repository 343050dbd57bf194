//! The format of an invitation: everything that a new device needs to join, as one word that can be typed, pasted or
//! photographed. The text is Bech32m, whose checksum detects typing errors.
//!
//! An invitation contains the id of the inviting device, which follows from its public key, so the new device talks to
//! no other. It also contains a secret that only these two know, so no other device can join with it.
//!
//! This module uses no network and no clock. `pairing` uses the invitations.

use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;

use bech32::primitives::decode::CheckedHrpstring;
use bech32::{Bech32m, Hrp};
use hmac::{Hmac, Mac};
use kinfolio_chain::{DeviceId, InvitationId, Role};
use kinfolio_transport::{ADDRESSES_MAX, Address, Contact, Proof};
use sha2::{Digest, Sha256};

/// The beginning of every invitation.
const PREFIX: &str = "kinfolio";

/// The version of the format.
const FORMAT_VERSION: u8 = 2;

/// The bytes before the addresses: version, role, admission, expiry, the inviter's id and the secret.
const HEAD_BYTES: usize = 1 + 1 + 1 + 4 + 16 + 16;

/// The most bytes of an invitation. Its text must not be longer than the 1023 characters that the checksum covers.
const BYTES_MAX: usize = 620;

/// The first byte of an address that is a DNS name. That of an IP address is its version.
const DNS_NAME_TAG: u8 = b'n';

/// Number of check words that both sides show.
const WORDS: usize = 3;

/// The secret that only the two devices know. `Debug` keeps it out of logs.
#[derive(Clone, Copy, PartialEq, Eq, derive_more::Debug)]
#[debug("Secret(…)")]
pub(crate) struct Secret(pub(crate) [u8; 16]);

/// What is required before a new device may join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// Nothing: the invitation is enough.
    AtOnce,
    /// A user of the inviting device must confirm that both devices show the same check words.
    Confirmed,
}

/// An invitation into a household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invitation {
    /// The inviting device.
    pub inviter: DeviceId,
    /// The addresses of that device.
    pub addresses: Vec<Address>,
    /// The future role of the new device. A voter starts as an observer until it has caught up.
    pub role: Role,
    /// What is required before the new device may join.
    pub admission: Admission,
    /// When the invitation expires, in seconds since 1970, by the inviter's clock.
    pub expires_s: u32,
    pub(crate) secret: Secret,
}

/// Why a text is not an invitation.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseInvitationError {
    /// The text does not start like an invitation.
    #[error("this is not an invitation: it must start with “{PREFIX}1”. Copy all of it")]
    Prefix,
    /// Characters are missing, superfluous or wrong.
    #[error("the invitation is damaged: characters are missing or wrong. Copy all of it again")]
    Damaged,
    /// The invitation has a format that only a newer version knows.
    #[error("the invitation was created by a newer version of Kinfolio. Update this device")]
    Version,
}

impl Invitation {
    /// The inviting device and its addresses.
    pub fn contact(&self) -> Contact {
        Contact {
            device: self.inviter,
            addresses: self.addresses.clone(),
        }
    }

    /// The invitation's id. It is a hash of the secret, so it may be written into the ledger.
    pub fn id(&self) -> InvitationId {
        let hash = Sha256::new()
            .chain_update("kinfolio invitation v1\0")
            .chain_update(self.secret.0);
        let mut id = [0; 16];
        id.copy_from_slice(&hash.finalize()[..16]);
        InvitationId(id)
    }

    /// Proves to the inviter that `newcomer`, called `name`, has the invitation exactly as it was given. The addresses
    /// are not covered: a device must prove its key anyway, and the way to it may lead through somebody else's router.
    pub(crate) fn proof(&self, newcomer: DeviceId, name: &str) -> Proof {
        self.mac(newcomer, name).finalize().into_bytes().into()
    }

    /// Whether `proof` is valid for `newcomer`, called `name`.
    pub(crate) fn is_proven(&self, newcomer: DeviceId, name: &str, proof: &Proof) -> bool {
        self.mac(newcomer, name).verify_slice(proof).is_ok()
    }

    /// The HMAC, keyed with the secret, of the invitation without its addresses and of the new device's id and name.
    #[expect(clippy::expect_used, reason = "HMAC takes keys of any length")]
    fn mac(&self, newcomer: DeviceId, name: &str) -> Hmac<Sha256> {
        let mut mac = Hmac::<Sha256>::new_from_slice(&self.secret.0).expect("any length is fine");
        mac.update(b"kinfolio join v3\0");
        mac.update(&self.encode()[..HEAD_BYTES]);
        mac.update(&newcomer.0);
        mac.update(name.as_bytes());
        mac
    }

    /// A few words that both devices show. They are equal on both if and only if the two are connected to each other
    /// with this invitation.
    pub fn check_words(&self, newcomer: DeviceId) -> String {
        let hash = Sha256::new()
            .chain_update("kinfolio check words v1\0")
            .chain_update(self.secret.0)
            .chain_update(self.inviter.0)
            .chain_update(newcomer.0)
            .finalize();
        words_of(&hash)
    }

    fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(HEAD_BYTES + 7 * self.addresses.len());
        bytes.push(FORMAT_VERSION);
        bytes.push(match self.role {
            Role::Voter => 1,
            // No invitation is ever for the backup.
            Role::Observer | Role::Silent | Role::Bucket => 2,
        });
        bytes.push(match self.admission {
            Admission::AtOnce => 1,
            Admission::Confirmed => 2,
        });
        bytes.extend(self.expires_s.to_be_bytes());
        bytes.extend(self.inviter.0);
        bytes.extend(self.secret.0);
        assert_eq!(bytes.len(), HEAD_BYTES, "the proof covers these bytes");
        // An address that would make the text too long is left out.
        for address in self.addresses.iter().take(ADDRESSES_MAX) {
            let encoded = encode_address(address);
            if bytes.len() + encoded.len() <= BYTES_MAX {
                bytes.extend(encoded);
            }
        }
        bytes
    }

    fn decode(bytes: &[u8]) -> Result<Self, ParseInvitationError> {
        let mut rest = bytes;
        match take::<1>(&mut rest)? {
            [FORMAT_VERSION] => {}
            _ => return Err(ParseInvitationError::Version),
        }
        let role = match take::<1>(&mut rest)? {
            [1] => Role::Voter,
            [2] => Role::Observer,
            _ => return Err(ParseInvitationError::Version),
        };
        let admission = match take::<1>(&mut rest)? {
            [1] => Admission::AtOnce,
            [2] => Admission::Confirmed,
            _ => return Err(ParseInvitationError::Version),
        };
        let expires_s = u32::from_be_bytes(take(&mut rest)?);
        let inviter = DeviceId(take(&mut rest)?);
        let secret = Secret(take(&mut rest)?);
        let mut addresses = Vec::new();
        while !rest.is_empty() && addresses.len() < ADDRESSES_MAX {
            addresses.push(decode_address(&mut rest)?);
        }
        Ok(Self {
            inviter,
            addresses,
            role,
            admission,
            expires_s,
            secret,
        })
    }
}

/// The check words for the beginning of a hash.
pub(crate) fn words_of(hash: &[u8]) -> String {
    let list = bip39::Language::English.word_list();
    let words = hash.chunks_exact(2).take(WORDS).map(|pair| {
        // 2048 words: 11 bits each.
        let index = usize::from(u16::from_be_bytes([pair[0], pair[1]])) % list.len();
        list[index]
    });
    words.collect::<Vec<_>>().join("-")
}

/// An address as its tag (4, 6 or `DNS_NAME_TAG`), its host and its port.
fn encode_address(address: &Address) -> Vec<u8> {
    let host = match address {
        Address::Ip(SocketAddr::V4(v4)) => [&[4][..], &v4.ip().octets()].concat(),
        Address::Ip(SocketAddr::V6(v6)) => [&[6][..], &v6.ip().octets()].concat(),
        Address::Name(name, _) => {
            let name = name.as_str().as_bytes();
            // A name has at most 253 bytes.
            [&[DNS_NAME_TAG, name.len() as u8], name].concat()
        }
    };
    [&host[..], &address.port().to_be_bytes()].concat()
}

/// Removes one address from the front of `rest`.
fn decode_address(rest: &mut &[u8]) -> Result<Address, ParseInvitationError> {
    let ip: IpAddr = match take::<1>(rest)? {
        [4] => take::<4>(rest)?.into(),
        [6] => take::<16>(rest)?.into(),
        [DNS_NAME_TAG] => {
            let [length] = take(rest)?;
            let name = rest.split_off(..usize::from(length));
            let name = name.and_then(|name| str::from_utf8(name).ok()?.parse().ok());
            let name = name.ok_or(ParseInvitationError::Damaged)?;
            return Ok(Address::Name(name, u16::from_be_bytes(take(rest)?)));
        }
        _ => return Err(ParseInvitationError::Version),
    };
    Ok(SocketAddr::new(ip, u16::from_be_bytes(take(rest)?)).into())
}

/// Removes `N` bytes from the front of `rest`.
fn take<const N: usize>(rest: &mut &[u8]) -> Result<[u8; N], ParseInvitationError> {
    let (taken, after) = rest
        .split_first_chunk()
        .ok_or(ParseInvitationError::Damaged)?;
    *rest = after;
    Ok(*taken)
}

impl fmt::Display for Invitation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = self.encode();
        bech32::encode_to_fmt::<Bech32m, _>(f, Hrp::parse_unchecked(PREFIX), &bytes)
            .map_err(|_| fmt::Error)
    }
}

impl FromStr for Invitation {
    type Err = ParseInvitationError;

    /// Accepts capitals, as from a QR code, and line breaks, as from an email.
    fn from_str(text: &str) -> Result<Self, ParseInvitationError> {
        let text: String = text.chars().filter(|c| !c.is_whitespace()).collect();
        let begins = text.get(..PREFIX.len() + 1);
        if !begins.is_some_and(|begin| begin.eq_ignore_ascii_case(&format!("{PREFIX}1"))) {
            return Err(ParseInvitationError::Prefix);
        }
        let read = CheckedHrpstring::new::<Bech32m>(&text);
        let read = read.map_err(|_| ParseInvitationError::Damaged)?;
        Self::decode(&read.byte_iter().collect::<Vec<_>>())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn invitation() -> Invitation {
        Invitation {
            inviter: DeviceId([7; 16]),
            addresses: vec![
                "192.168.1.7:8788".parse().unwrap(),
                "[fe80::1]:8788".parse().unwrap(),
            ],
            role: Role::Voter,
            admission: Admission::Confirmed,
            expires_s: 1_800_000_000,
            secret: Secret([9; 16]),
        }
    }

    #[test]
    fn an_invitation_round_trips_even_in_upper_case_or_with_line_breaks() {
        let text = invitation().to_string();
        assert!(text.starts_with("kinfolio1"), "{text}");
        assert!(text.len() < 150, "{} characters", text.len());
        let (head, tail) = text.split_at(40);
        for form in [
            text.clone(),
            text.to_uppercase(),
            format!(" {head}\n{tail}\n"),
        ] {
            assert_eq!(form.parse(), Ok(invitation()), "{form}");
        }
    }

    #[test]
    fn any_changed_missing_or_added_character_is_detected() {
        let text = invitation().to_string();
        for at in 0..text.len() {
            for other in ["q", "z", "7", ""] {
                let changed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
                if changed != text {
                    assert!(changed.parse::<Invitation>().is_err(), "{changed}");
                }
            }
        }
        for wrong in ["", "kinfolio1", "hello", &format!("{text}q")] {
            assert!(wrong.parse::<Invitation>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_proof_is_for_one_newcomer_and_one_name() {
        let one = DeviceId([1; 16]);
        let other = DeviceId([2; 16]);
        let invitation = invitation();
        let proof = invitation.proof(one, "Laptop");
        assert!(invitation.is_proven(one, "Laptop", &proof));
        assert!(!invitation.is_proven(other, "Laptop", &proof));
        assert!(!invitation.is_proven(one, "Desktop", &proof));
        let another = Invitation {
            secret: Secret([8; 16]),
            ..invitation.clone()
        };
        assert!(!another.is_proven(one, "Laptop", &proof));
        // Any changed field makes it a different invitation.
        let altered: [fn(&mut Invitation); 4] = [
            |one| one.expires_s += 1,
            |one| one.admission = Admission::AtOnce,
            |one| one.role = Role::Observer,
            |one| one.inviter = DeviceId([6; 16]),
        ];
        for alter in altered {
            let mut altered = invitation.clone();
            alter(&mut altered);
            let proof = altered.proof(one, "Laptop");
            assert!(!invitation.is_proven(one, "Laptop", &proof), "{altered:?}");
        }
        assert_ne!(another.id(), invitation.id());
        assert_ne!(another.check_words(one), invitation.check_words(one));
        assert_ne!(invitation.check_words(other), invitation.check_words(one));
        assert_eq!(invitation.check_words(one).split('-').count(), WORDS);
    }
}
