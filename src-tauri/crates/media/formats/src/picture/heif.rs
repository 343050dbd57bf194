//! The pictures of a HEIC or AVIF file: its primary image, and further ones such as a depth map.

use std::collections::BTreeSet;

use heifer::heifer_isobmff::HeifFile;
use heifer::heifer_isobmff::boxes::Property;
use heifer::heifer_isobmff::is_image_item;

use super::{Digest, Found, orientation, video_in};
use crate::containers::isobmff;

/// The most images in a file. One of 200 megapixels has about 800 tiles.
const ITEMS_MAX: usize = 4096;

/// How deeply images may be derived from each other.
const DEPTH_MAX: usize = 4;

pub(super) fn read(bytes: &[u8]) -> Option<Found> {
    let whole = isobmff::whole_boxes(bytes);
    // The frames of a sequence are no items, and a file that is cut off lacks some.
    if whole.len() > bytes.len() || isobmff::child(&whole, b"moov", 0).is_some() {
        return None;
    }
    let file = HeifFile::parse(&whole).ok()?;
    if file.items.len() > ITEMS_MAX {
        return None;
    }
    let mut reader = Reader {
        file: &file,
        done: BTreeSet::new(),
        bytes_left: bytes.len() * 2,
    };
    let mut found = Found::default();
    reader.add(file.primary_id, 0, &mut found.data)?;
    let references = file.references.iter();
    let derived = references.filter(|reference| &reference.ref_type.0 == b"dimg");
    let tiles: BTreeSet<_> = derived.flat_map(|reference| &reference.to).collect();
    for item in file
        .items
        .iter()
        .filter(|item| is_image_item(item.item_type))
    {
        let is_thumbnail = !file.referenced_items(item.id, b"thmb").is_empty();
        if !is_thumbnail && !tiles.contains(&item.id) && !reader.done.contains(&item.id) {
            let mut extra = Digest::default();
            reader.add(item.id, 0, &mut extra)?;
            found.extras.push(extra.short());
        }
    }
    found
        .extras
        .extend(video_in(bytes).map(|video| Digest::of(&bytes[video])));
    if let Ok(Some(profile)) = file.icc_profile(file.primary_id) {
        found.profile.add(profile);
    }
    found.orientation = Some(orientation_of(&file)?);
    Some(found)
}

struct Reader<'f> {
    file: &'f HeifFile<'f>,
    done: BTreeSet<u32>,
    /// Items can name the same bytes again and again.
    bytes_left: usize,
}

impl Reader<'_> {
    /// Adds an image with its tiles.
    fn add(&mut self, id: u32, depth: usize, digest: &mut Digest) -> Option<()> {
        if depth > DEPTH_MAX {
            return None;
        }
        if !self.done.insert(id) {
            digest.add(&id.to_be_bytes());
            return Some(());
        }
        let file = self.file;
        let item = file.item(id).ok()?;
        digest.add(&item.item_type.0);
        if item.location.is_some() {
            let data = file.item_data(id).ok()?;
            self.bytes_left = self.bytes_left.checked_sub(data.len())?;
            digest.add_large(&data);
        }
        for property in file.item_properties(id).ok()? {
            match property {
                Property::HevcConfig(config) => {
                    config.nal_units.iter().for_each(|unit| digest.add(unit));
                }
                Property::CleanAperture {
                    width,
                    height,
                    horiz_offset,
                    vert_offset,
                } => {
                    let offsets = [horiz_offset.0, vert_offset.0].map(i32::cast_unsigned);
                    let crop = [width.0, height.0, offsets[0], offsets[1]];
                    digest.add(crop.map(u32::to_be_bytes).as_flattened());
                }
                _ => {}
            }
        }
        let tiles = file.referenced_items(id, b"dimg");
        tiles
            .iter()
            .try_for_each(|tile| self.add(*tile, depth + 1, digest))
    }
}

/// The rotations and mirrorings of the primary image, which apply in their order.
fn orientation_of(file: &HeifFile<'_>) -> Option<u8> {
    let mut turns = 0;
    let mut is_mirrored = false;
    for property in file.item_properties(file.primary_id).ok()? {
        match *property {
            Property::Rotation(anticlockwise) => turns = (turns + 4 - anticlockwise % 4) % 4,
            Property::Mirror(is_upside_down) => {
                is_mirrored = !is_mirrored;
                turns = (4 - turns + if is_upside_down { 2 } else { 0 }) % 4;
            }
            _ => {}
        }
    }
    Some(orientation(turns, is_mirrored))
}
