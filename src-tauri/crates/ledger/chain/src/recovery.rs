//! The household's recovery key: 32 random bytes, the text that the user stores in a safe place,
//! and the keys derived from it. Its public half is in the founding edit, so every device can check
//! whether somebody has the key. No block reveals the key itself.
//!
//! A key that replaces another one consists of that one and a further secret. So it also opens a
//! backup disk that was never connected since. Only the newest secret signs and encrypts.

mod replacement;

use std::str::FromStr;

use bech32::primitives::decode::{CharError, CheckedHrpstring, CheckedHrpstringError};
use bech32::primitives::decode::{ChecksumError, UncheckedHrpstringError};
use bech32::{Bech32m, Hrp};
use ed25519_dalek::{SigningKey, VerifyingKey};
use hkdf::Hkdf;
use sha2::Sha256;

pub use replacement::KeyReplacement;

/// The text starts with this, followed by `1`.
const BEGINS: Hrp = Hrp::parse_unchecked("kinfolio-key");

/// Most secrets of a key: as many as fit into the 1,023 characters of bech32m.
pub const SECRETS_MAX: usize = 19;

/// The only version.
const VERSION: u8 = 0;

/// Length of the whole text in characters: the prefix and `1`, then five bits each of the version
/// and the secrets, then the checksum.
const fn chars(secrets: usize) -> usize {
    12 + 1 + (8 + 256 * secrets).div_ceil(5) + 6
}

/// The valid length that is closest to this one.
fn nearest_length(length: usize) -> usize {
    let valid = (1..=SECRETS_MAX).map(chars);
    valid.min_by_key(|one| one.abs_diff(length)).unwrap_or(0)
}

/// Brings a household back from its bucket when all its devices are lost. Only
/// [`RecoveryKey::to_text`] ever prints it.
#[derive(Clone, PartialEq, Eq, derive_more::Debug)]
#[debug("RecoveryKey")]
pub struct RecoveryKey(Vec<[u8; 32]>);

/// Why a text is not a recovery key. The text itself is not repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// It starts differently.
    #[error("this is not a recovery key: it must start with kinfolio-key1")]
    Begins,
    /// It contains a character that no key has.
    #[error(
        "the recovery key cannot contain the character {0:?}. After kinfolio-key1 it has only digits and \
        letters, without 1, b, i and o"
    )]
    Character(char),
    /// It mixes lower-case and capital letters.
    #[error("the recovery key mixes small and capital letters. Copy it again")]
    MixedCase,
    /// It is too short or too long.
    #[error(
        "the recovery key has {0} characters instead of {expected}. Check for missing or repeated characters",
        expected = nearest_length(*.0)
    )]
    Length(usize),
    /// The checksum is wrong.
    #[error(
        "the recovery key has a typing mistake: at least one character is wrong. Compare it with the original"
    )]
    Checksum,
    /// A newer version created it.
    #[error("the recovery key was created by a newer version. Update Kinfolio")]
    Version,
}

impl RecoveryKey {
    /// Creates a household's first key from random bytes.
    pub fn new(secret: [u8; 32]) -> Self {
        Self(vec![secret])
    }

    /// Reads the output of [`RecoveryKey::as_bytes`]. `None` if no key has this length.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (secrets, rest) = bytes.as_chunks();
        let fits = rest.is_empty() && (1..=SECRETS_MAX).contains(&secrets.len());
        fits.then(|| Self(secrets.to_vec()))
    }

    /// All its secrets, the oldest first, for another device of the household.
    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_flattened()
    }

    /// The key with this public half, if that is this key or one that it has replaced.
    pub fn earlier(&self, public: &VerifyingKey) -> Option<Self> {
        let mut keys = (1..=self.0.len()).map(|count| Self(self.0[..count].to_vec()));
        keys.find(|key| key.public_key() == *public)
    }

    /// This key, followed by the secrets that only `other` has. `None` if these are too many.
    pub fn with(&self, other: &Self) -> Option<Self> {
        let mut secrets = self.0.clone();
        secrets.extend(other.0.iter().filter(|secret| !self.0.contains(secret)));
        Self::from_bytes(secrets.as_flattened())
    }

    /// Signs statements that only the holder of the recovery key may make.
    pub fn signing_key(&self) -> SigningKey {
        SigningKey::from_bytes(&derived(&self.0[self.0.len() - 1], b"signing"))
    }

    /// Verifies those signatures. It is in the founding edit, or in a [`KeyReplacement`].
    pub fn public_key(&self) -> VerifyingKey {
        self.signing_key().verifying_key()
    }

    /// The first encryption key of the household's bucket, and those that have followed it.
    pub fn bucket_keys(&self) -> ([u8; 32], Vec<[u8; 32]>) {
        let key = |secret: &[u8; 32]| derived(secret, b"bucket");
        (key(&self.0[0]), self.0[1..].iter().map(key).collect())
    }

    /// The text form of the key, in bech32m (BIP 350). A first key has 72 characters, and any typing
    /// mistake of up to four characters is detected. In a longer one, up to three are.
    pub fn to_text(&self) -> String {
        let bytes = [&[VERSION], self.as_bytes()].concat();
        // Its length is within the limit of the code.
        bech32::encode::<Bech32m>(BEGINS, &bytes).unwrap_or_default()
    }
}

/// HKDF-SHA256 (RFC 5869): keys for different purposes reveal nothing about each other.
fn derived(secret: &[u8; 32], info: &[u8]) -> [u8; 32] {
    let mut key = [0; 32];
    Hkdf::<Sha256>::new(Some(b"kinfolio recovery v1"), secret)
        .expand(info, &mut key)
        .expect("HKDF gives up to 255 hashes");
    key
}

impl FromStr for RecoveryKey {
    type Err = KeyError;

    /// Reads the output of [`RecoveryKey::to_text`], in lower-case or capital letters, with spaces
    /// and line breaks anywhere.
    fn from_str(text: &str) -> Result<Self, KeyError> {
        let text: String = text.chars().filter(|c| !c.is_whitespace()).collect();
        let begins = text.to_ascii_lowercase();
        if !begins.starts_with("kinfolio-key1") {
            return Err(KeyError::Begins);
        }
        if let Some(odd) = begins[13..]
            .chars()
            .find(|c| !c.is_ascii_alphanumeric() || matches!(c, '1' | 'b' | 'i' | 'o'))
        {
            return Err(KeyError::Character(odd));
        }
        if text.len() != nearest_length(text.len()) {
            return Err(KeyError::Length(text.len()));
        }
        let read = CheckedHrpstring::new::<Bech32m>(&text).map_err(|error| match error {
            CheckedHrpstringError::Parse(UncheckedHrpstringError::Char(CharError::MixedCase)) => {
                KeyError::MixedCase
            }
            CheckedHrpstringError::Parse(UncheckedHrpstringError::Hrp(_)) => KeyError::MixedCase,
            CheckedHrpstringError::Checksum(ChecksumError::InvalidResidue(_)) | _ => {
                KeyError::Checksum
            }
        })?;
        let bytes: Vec<u8> = read.byte_iter().collect();
        match bytes.split_first() {
            Some((&VERSION, key)) => Self::from_bytes(key).ok_or(KeyError::Checksum),
            _ => Err(KeyError::Version),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHARS: usize = 72;

    fn key() -> RecoveryKey {
        RecoveryKey::new(std::array::from_fn(|n| n as u8 * 7))
    }

    #[test]
    fn a_key_of_any_length_is_read_again_and_has_all_earlier_ones() {
        let mut long = key();
        for secret in 1..SECRETS_MAX as u8 {
            let before = long.clone();
            long = long.with(&RecoveryKey::new([secret; 32])).unwrap();
            assert_eq!(long.to_text().parse().as_ref(), Ok(&long));
            assert_eq!(before.earlier(&long.public_key()), None);
            assert_eq!(long.earlier(&before.public_key()), Some(before));
        }
        assert_eq!(long.with(&key()).as_ref(), Some(&long));
        assert_eq!(long.with(&RecoveryKey::new([99; 32])), None);
    }

    #[test]
    fn a_key_is_parsed_however_it_was_typed() {
        let text = key().to_text();
        assert_eq!(text.len(), CHARS);
        let grouped: Vec<_> = text
            .as_bytes()
            .chunks(8)
            .map(|group| String::from_utf8_lossy(group))
            .collect();
        for typed in [
            text.clone(),
            text.to_uppercase(),
            format!(" {}\n", grouped.join(" ")),
        ] {
            assert_eq!(typed.parse(), Ok(key()), "{typed}");
        }
        assert!(!format!("{:?}", key()).contains(&text[20..30]));
    }

    /// A text that was ever printed must remain readable for ever.
    #[test]
    fn the_text_format_of_a_key_is_stable() {
        let text = "kinfolio-key1qqqqwrs4rs3j5vfc8ary64zmvf5hqam7skxf8x4p4zhmd0wye0fdj7regk8";
        assert_eq!(key().to_text(), text);
    }

    #[test]
    fn derived_keys_differ_by_purpose_and_are_stable() {
        let key = key();
        let derived = [key.signing_key().to_bytes(), key.bucket_keys().0, key.0[0]];
        assert_eq!(derived.map(hex::encode), DERIVED);
        assert_eq!(RecoveryKey::from_bytes(key.as_bytes()), Some(key));
    }

    const DERIVED: [&str; 3] = [
        "f6cb56ba402b2af588f21cc4894a364e0a8f9d35b5fd3e7310d9576e7c5ee634",
        "7ab8229bbde55c594f34fab2fce8d7e55a0e09e5d103979a29a36cc6c9045760",
        "00070e151c232a31383f464d545b626970777e858c939aa1a8afb6bdc4cbd2d9",
    ];

    #[test]
    fn typing_mistakes_are_reported() {
        let text = key().to_text();
        let check = |typed: &str, expect: KeyError| {
            assert_eq!(typed.parse::<RecoveryKey>(), Err(expect), "{typed}");
        };
        check("", KeyError::Begins);
        check("kinfolio1abc", KeyError::Begins);
        check(&text[..70], KeyError::Length(70));
        check(&format!("{text}q"), KeyError::Length(73));
        check(&text.replacen("key1", "key1b", 1), KeyError::Character('b'));
        check(
            &format!("KINFOLIO-KEY1{}", &text[13..]),
            KeyError::MixedCase,
        );
        for at in 13..CHARS {
            for other in ["q", "p", "z", "7"] {
                let typed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
                if typed != text {
                    check(&typed, KeyError::Checksum);
                }
            }
            if at + 1 < CHARS && text[at..=at] != text[at + 1..at + 2] {
                let (one, other) = (&text[at..=at], &text[at + 1..at + 2]);
                let swapped = format!("{}{other}{one}{}", &text[..at], &text[at + 2..]);
                check(&swapped, KeyError::Checksum);
            }
        }
    }
}
