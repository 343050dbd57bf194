//! Finds XMP and IPTC in a PNG file. XMP has a text of its own, and both can be in raw profiles.
//!
//! Source: PNG specification 11.3.3.

use std::borrow::Cow;

use kinfolio_common::limits::SIDECAR_BYTES_MAX;

use super::{Packets, XMP_PREFIX, iptc_resource};
use crate::containers::chunks;
use crate::containers::png_profiles::{Kind, profiles};

pub(super) fn packets(bytes: &[u8]) -> Packets<'static> {
    let xmp = chunks::png_text_named(bytes, b"XML:com.adobe.xmp", SIDECAR_BYTES_MAX);
    let mut in_profiles =
        profiles(bytes).filter_map(|(kind, content)| match content.strip_prefix(XMP_PREFIX) {
            Some(packet) => Some(packet.to_vec()),
            None => (kind == Kind::Xmp).then_some(content),
        });
    let xmp = xmp.or_else(|| in_profiles.next());
    let iptc = profiles(bytes).find(|(kind, _)| *kind == Kind::Iptc);
    Packets {
        xmp: xmp.map(Cow::Owned).into_iter().collect(),
        iptc: iptc.and_then(|(_, content)| iptc_in(&content).map(Cow::Owned)),
    }
}

/// IPTC data can be inside a Photoshop resource.
fn iptc_in(profile: &[u8]) -> Option<Vec<u8>> {
    let inner = profile.strip_prefix(b"Photoshop 3.0\0").unwrap_or(profile);
    match inner.first()? {
        0x1C => Some(inner.to_vec()),
        _ => iptc_resource(inner).map(<[u8]>::to_vec),
    }
}
