//! The household's recovery key: 32 random bytes, the text that the user stores in a safe place,
//! and the keys derived from it. Its public half is in the founding edit, so every device can check
//! whether somebody has the key. The key itself is in no block.

use std::str::FromStr;

use bech32::primitives::decode::{CharError, CheckedHrpstring, CheckedHrpstringError};
use bech32::primitives::decode::{ChecksumError, UncheckedHrpstringError};
use bech32::{Bech32m, Hrp};
use ed25519_dalek::{SigningKey, VerifyingKey};
use hkdf::Hkdf;
use sha2::Sha256;

/// The text starts with this, followed by `1`.
const BEGINS: Hrp = Hrp::parse_unchecked("kinfolio-key");

/// Length of the whole text in characters: the prefix and `1`, then five bits each of the version
/// and the key, then the checksum.
const CHARS: usize = 12 + 1 + 53 + 6;

/// The only version.
const VERSION: u8 = 0;

/// Brings a household back from its bucket when all its devices are lost. Only
/// [`RecoveryKey::to_text`] ever prints it.
#[derive(Clone, PartialEq, Eq, derive_more::Debug)]
#[debug("RecoveryKey")]
pub struct RecoveryKey([u8; 32]);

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
        "the recovery key has {0} characters instead of {CHARS}. Check for missing or repeated characters"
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
    /// Creates a key from these bytes: random ones, or those of [`RecoveryKey::secret`].
    pub fn new(secret: [u8; 32]) -> Self {
        Self(secret)
    }

    /// The complete secret, for another device of the household.
    pub fn secret(&self) -> [u8; 32] {
        self.0
    }

    /// Signs statements that only the holder of the recovery key may make.
    pub fn signing_key(&self) -> SigningKey {
        SigningKey::from_bytes(&self.derived("signing"))
    }

    /// Verifies those signatures. It is in the founding edit.
    pub fn public_key(&self) -> VerifyingKey {
        self.signing_key().verifying_key()
    }

    /// The encryption key of the household's bucket.
    pub fn bucket_key(&self) -> [u8; 32] {
        self.derived("bucket")
    }

    /// HKDF-SHA256 (RFC 5869): keys for different purposes reveal nothing about each other.
    fn derived(&self, info: &str) -> [u8; 32] {
        let mut key = [0; 32];
        Hkdf::<Sha256>::new(Some(b"kinfolio recovery v1"), &self.0)
            .expand(info.as_bytes(), &mut key)
            .expect("HKDF gives up to 255 hashes");
        key
    }

    /// The text form of the key: 72 characters, bech32m (BIP 350). Any typing mistake of up to four
    /// characters is detected.
    pub fn to_text(&self) -> String {
        let bytes: Vec<u8> = [VERSION].into_iter().chain(self.0).collect();
        // Its length is fixed and within the limit of the code.
        bech32::encode::<Bech32m>(BEGINS, &bytes).unwrap_or_default()
    }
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
        if text.len() != CHARS {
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
            Some((&VERSION, key)) => key.try_into().map(Self).map_err(|_| KeyError::Checksum),
            _ => Err(KeyError::Version),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key() -> RecoveryKey {
        RecoveryKey(std::array::from_fn(|n| n as u8 * 7))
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
        let derived = [key.signing_key().to_bytes(), key.bucket_key(), key.secret()];
        assert_eq!(derived.map(hex::encode), DERIVED);
        assert_eq!(RecoveryKey::new(key.secret()), key);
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
