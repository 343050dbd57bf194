//! Encodes keys as bytes that sort like the keys themselves. A change here needs a new [`super::FILE_FORMAT`].
//!
//! Numbers are big-endian, with the sign bit flipped. A tuple is its parts in a row. A text ends with [`END`], so that
//! it sorts before every longer one, whatever follows it.

use std::borrow::Cow;
use std::ops::Deref;

use redb::Value;

const END: u8 = 0;
/// Within a text, [`END`] and this byte are written as this byte followed by their value plus one.
const ESCAPE: u8 = 1;

/// Only keys with long texts or paths are longer.
const INLINE_BYTES: usize = 96;

const INTACT: &str = "a stored key matches the types of its table";

/// The key of a table, or a part of one.
pub(crate) trait Key: Value + 'static {
    /// The key as it is read. It differs in its texts, which cannot be borrowed if they have escapes.
    type Decoded<'a>: std::fmt::Debug;

    /// Appends the key.
    fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes);

    /// Takes the key from the front of `bytes`. Like redb, it trusts the file and panics on other bytes.
    fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a>;

    fn encoded(key: &Self::SelfType<'_>) -> KeyBytes {
        let mut bytes = KeyBytes::Inline([0; INLINE_BYTES], 0);
        Self::encode(key, &mut bytes);
        bytes
    }
}

/// An encoded key. Every read and write makes one, so only a long one is allocated.
pub(crate) enum KeyBytes {
    /// A buffer, and the length of its used part.
    Inline([u8; INLINE_BYTES], usize),
    Allocated(Vec<u8>),
}

impl KeyBytes {
    fn push(&mut self, more: &[u8]) {
        match self {
            Self::Inline(buffer, length) if *length + more.len() <= INLINE_BYTES => {
                buffer[*length..][..more.len()].copy_from_slice(more);
                *length += more.len();
            }
            Self::Inline(..) => *self = Self::Allocated([&**self, more].concat()),
            Self::Allocated(bytes) => bytes.extend_from_slice(more),
        }
    }
}

impl Deref for KeyBytes {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        match self {
            Self::Inline(buffer, length) => &buffer[..*length],
            Self::Allocated(bytes) => bytes,
        }
    }
}

fn take<'a, const N: usize>(bytes: &mut &'a [u8]) -> &'a [u8; N] {
    let (first, rest) = bytes.split_first_chunk().expect(INTACT);
    *bytes = rest;
    first
}

/// `MIN` is the sign bit of a signed number, and 0 otherwise.
macro_rules! number_keys {
    ($($number:ty),*) => {$(
        impl Key for $number {
            type Decoded<'a> = Self;

            fn encode(key: &Self, bytes: &mut KeyBytes) {
                bytes.push(&(key ^ Self::MIN).to_be_bytes());
            }

            fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
                Self::from_be_bytes(*take(bytes)) ^ Self::MIN
            }
        }
    )*};
}

number_keys!(u8, u32, u64, i32, i64);

impl Key for bool {
    type Decoded<'a> = Self;

    fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes) {
        bytes.push(&[u8::from(*key)]);
    }

    fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
        u8::decode(bytes) != 0
    }
}

impl<const N: usize> Key for &'static [u8; N] {
    type Decoded<'a> = &'a [u8; N];

    fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes) {
        bytes.push(*key);
    }

    fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
        take(bytes)
    }
}

/// It has no end mark, so it can only be a whole key or the last part of one.
impl Key for &'static [u8] {
    type Decoded<'a> = &'a [u8];

    fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes) {
        bytes.push(key);
    }

    fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
        std::mem::take(bytes)
    }
}

impl Key for &'static str {
    type Decoded<'a> = Cow<'a, str>;

    fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes) {
        let mut rest = key.as_bytes();
        while let Some(at) = rest.iter().position(|&byte| byte <= ESCAPE) {
            bytes.push(&rest[..at]);
            bytes.push(&[ESCAPE, rest[at] + 1]);
            rest = &rest[at + 1..];
        }
        bytes.push(rest);
        bytes.push(&[END]);
    }

    fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
        let end = bytes.iter().position(|&byte| byte == END).expect(INTACT);
        let text = &bytes[..end];
        *bytes = &bytes[end + 1..];
        if !text.contains(&ESCAPE) {
            return Cow::Borrowed(str::from_utf8(text).expect(INTACT));
        }
        let mut plain = Vec::with_capacity(text.len());
        let mut rest = text.iter();
        while let Some(&byte) = rest.next() {
            plain.push(if byte == ESCAPE {
                rest.next().expect(INTACT) - 1
            } else {
                byte
            });
        }
        Cow::Owned(String::from_utf8(plain).expect(INTACT))
    }
}

macro_rules! tuple_key {
    ($($part:ident $index:tt),*) => {
        impl<$($part: Key),*> Key for ($($part),*) {
            type Decoded<'a> = ($($part::Decoded<'a>),*);

            fn encode(key: &Self::SelfType<'_>, bytes: &mut KeyBytes) {
                $($part::encode(&key.$index, bytes);)*
            }

            fn decode<'a>(bytes: &mut &'a [u8]) -> Self::Decoded<'a> {
                ($($part::decode(bytes)),*)
            }
        }
    };
}

tuple_key!(A 0, B 1);
tuple_key!(A 0, B 1, C 2);
tuple_key!(A 0, B 1, C 2, D 3);

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks that the keys are read back, and sort as in a typed table of redb.
    fn check<K: Key + redb::Key>(keys: &[K::SelfType<'_>]) {
        let of_redb = |key: &K::SelfType<'_>| K::as_bytes(key).as_ref().to_vec();
        for key in keys {
            let bytes = K::encoded(key);
            let mut rest = &*bytes;
            let decoded = K::decode(&mut rest);
            assert_eq!(format!("{decoded:?}"), format!("{key:?}"));
            assert!(rest.is_empty(), "{key:?}");
            for other in keys {
                let expected = K::compare(&of_redb(key), &of_redb(other));
                assert_eq!(
                    bytes[..].cmp(&K::encoded(other)),
                    expected,
                    "{key:?}, {other:?}"
                );
            }
        }
    }

    #[test]
    fn numbers_and_bytes_keep_their_order_and_are_read_back() {
        check::<u32>(&[0, 1, 255, 256, u32::MAX]);
        check::<u64>(&[0, 1, 255, 256, 1 << 40, 1 << 63, u64::MAX]);
        check::<i64>(&[i64::MIN, -256, -1, 0, 1, 256, i64::MAX]);
        check::<&[u8]>(&[&[], &[0], &[0, 0], &[1], &[255; 200]]);
        check::<((i32, u8), u8, bool)>(&[
            ((i32::MIN, 0), 3, true),
            ((-1, 30), 0, true),
            ((0, 0), 255, false),
            ((0, 0), 255, true),
            ((i32::MAX, 0), 0, false),
        ]);
    }

    #[test]
    fn texts_keep_their_order_whatever_follows_them() {
        let letters = ["", "\0", "\x01", "\x02", "/", "a", "ü", "\u{10ffff}"];
        let pairs = letters
            .iter()
            .flat_map(|first| letters.map(|second| [first, second].concat()));
        // Each part of a key is once the one that no longer fits inline.
        let long = (INLINE_BYTES - 16..INLINE_BYTES + 2).map(|length| "a".repeat(length));
        let texts: Vec<_> = pairs.chain(long).collect();
        let mut keys = Vec::new();
        for text in &texts {
            keys.push((1, text.as_str(), 0, &[0, 1]));
            keys.push((1, text.as_str(), u64::MAX, &[255, 0]));
        }
        check::<(u8, &str, u64, &[u8; 2])>(&keys);
    }

    #[test]
    fn the_stored_form_is_fixed() {
        let bytes = <(i32, &str, u32)>::encoded(&(-2, "a\0", 258));
        assert_eq!(&*bytes, b"\x7f\xff\xff\xfea\x01\x01\0\0\0\x01\x02");
    }
}
