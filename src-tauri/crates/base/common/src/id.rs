//! Ids: numbers of fixed length that people see in hexadecimal.

/// A text that is not an id.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("“{text}” is not {what}, which has {digits} hexadecimal digits")]
pub struct NotAnId {
    /// The text, cut to 80 characters.
    pub text: String,
    /// What the text should be, with its article.
    pub what: &'static str,
    /// Number of digits of such an id.
    pub digits: usize,
}

/// Parses the hexadecimal form of `what`.
///
/// # Errors
/// Other characters, or a wrong length.
pub fn parse_id<const N: usize>(text: &str, what: &'static str) -> Result<[u8; N], NotAnId> {
    let mut bytes = [0; N];
    hex::decode_to_slice(text, &mut bytes).map_err(|_| NotAnId {
        text: text.chars().take(80).collect(),
        what,
        digits: 2 * N,
    })?;
    Ok(bytes)
}

/// Defines an id of its own type, so that it cannot be confused with others. It is displayed in lower-case hexadecimal.
/// Serde uses that in formats for people, and the bytes in others.
#[macro_export]
macro_rules! hex_id {
    ($(#[$attribute:meta])* $name:ident, $bytes:literal, $what:literal) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub [u8; $bytes]);

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&$crate::hex::encode(self.0))
            }
        }

        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                write!(f, concat!(stringify!($name), "({})"), self)
            }
        }

        impl std::str::FromStr for $name {
            type Err = $crate::NotAnId;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                $crate::parse_id(text, $what).map(Self)
            }
        }

        impl $crate::serde::Serialize for $name {
            fn serialize<S: $crate::serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                if to.is_human_readable() {
to.collect_str(self)
} else {
self.0.serialize(to)
}
            }
        }

        impl<'de> $crate::serde::Deserialize<'de> for $name {
            fn deserialize<D: $crate::serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                if !from.is_human_readable() {
                    return <[u8; $bytes]>::deserialize(from).map(Self);
                }
                let text = <std::borrow::Cow<'de, str>>::deserialize(from)?;
                text.parse().map_err($crate::serde::de::Error::custom)
            }
        }
    };
}

#[cfg(test)]
mod tests {
    crate::hex_id!(Id, 4, "an id");

    #[test]
    fn ids_round_trip_through_text_and_invalid_text_is_rejected() {
        let id = Id([0, 1, 0xab, 0xff]);
        assert_eq!(id.to_string(), "0001abff");
        assert_eq!(format!("{id:?}"), "Id(0001abff)");
        assert_eq!("0001abff".parse(), Ok(id));
        assert_eq!("0001ABFF".parse(), Ok(id));
        for wrong in ["", "ab", "zzzzzzzz", "0001abff00", "0001abf", "ä"] {
            let error = wrong.parse::<Id>().unwrap_err().to_string();
            assert_eq!(
                error,
                format!("“{wrong}” is not an id, which has 8 hexadecimal digits")
            );
        }
    }
}
