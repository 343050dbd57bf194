//! The pictures of a HEIC or AVIF file: its primary image, and further ones such as a depth map.

use std::collections::{BTreeMap, BTreeSet};

use heifer::heifer_isobmff::HeifFile;
use heifer::heifer_isobmff::boxes::Property;
use heifer::heifer_isobmff::is_image_item;
use kinfolio_common::budget::Budget;
use kinfolio_common::limits::HEIF_ITEMS_MAX;

use super::{Digest, Found, orientation, video_in};
use crate::containers::isobmff;

/// How deeply images may be derived from each other.
const DEPTH_MAX: usize = 4;

pub(super) fn read<'b>(bytes: &[u8], budget: &'b Budget) -> Option<Found<'b>> {
    let whole = isobmff::whole_boxes(bytes);
    // The frames of a sequence are no items, and a file that is cut off lacks some.
    if whole.len() > bytes.len() || isobmff::child(&whole, b"moov", 0).is_some() {
        return None;
    }
    let file = HeifFile::parse(&whole).ok()?;
    if file.items.len() > HEIF_ITEMS_MAX {
        return None;
    }
    let mut reader = Reader {
        file: &file,
        done: BTreeSet::new(),
        tiles: first_references(&file, b"dimg"),
    };
    let mut found = Found::new(budget);
    reader.add(file.primary_id, 0, &mut found.data)?;
    let references = file.references.iter();
    let derived = references.filter(|reference| &reference.ref_type.0 == b"dimg");
    let tiles: BTreeSet<_> = derived.flat_map(|reference| &reference.to).collect();
    let thumbnails = first_references(&file, b"thmb");
    for item in file
        .items
        .iter()
        .filter(|item| is_image_item(item.item_type))
    {
        let is_thumbnail = thumbnails.get(&item.id).is_some_and(|of| !of.is_empty());
        if !is_thumbnail && !tiles.contains(&item.id) && !reader.done.contains(&item.id) {
            let mut extra = found.data.another();
            reader.add(item.id, 0, &mut extra)?;
            found.extras.push(extra.short());
        }
    }
    if let Some(video) = video_in(bytes) {
        found.add_extra(&bytes[video])?;
    }
    if let Some(profile) = isobmff::icc_profile(&file, file.primary_id) {
        found.profile.add(profile)?;
    }
    found.orientation = Some(orientation_of(&file)?);
    Some(found)
}

/// The items that each item refers to with its first reference of a kind. The library's own lookup reads all references
/// each time.
fn first_references<'f>(file: &'f HeifFile<'_>, kind: &[u8; 4]) -> BTreeMap<u32, &'f [u32]> {
    let mut by_item = BTreeMap::new();
    for reference in file.references.iter().filter(|one| &one.ref_type.0 == kind) {
        by_item.entry(reference.from).or_insert(&reference.to[..]);
    }
    by_item
}

struct Reader<'f> {
    file: &'f HeifFile<'f>,
    done: BTreeSet<u32>,
    /// The images from which each image is derived.
    tiles: BTreeMap<u32, &'f [u32]>,
}

impl Reader<'_> {
    /// Adds an image with its tiles.
    fn add(&mut self, id: u32, depth: usize, digest: &mut Digest<'_>) -> Option<()> {
        if depth > DEPTH_MAX {
            return None;
        }
        if !self.done.insert(id) {
            digest.add(&id.to_be_bytes())?;
            return Some(());
        }
        let file = self.file;
        let item = file.item(id).ok()?;
        digest.add(&item.item_type.0)?;
        if item.location.is_some() {
            digest.add_large(&file.item_data(id).ok()?)?;
        }
        for property in file.item_properties(id).ok()? {
            match property {
                Property::HevcConfig(config) => {
                    config
                        .nal_units
                        .iter()
                        .try_for_each(|unit| digest.add(unit))?;
                }
                Property::CleanAperture {
                    width,
                    height,
                    horiz_offset,
                    vert_offset,
                } => {
                    let offsets = [horiz_offset.0, vert_offset.0].map(i32::cast_unsigned);
                    let crop = [width.0, height.0, offsets[0], offsets[1]];
                    digest.add(crop.map(u32::to_be_bytes).as_flattened())?;
                }
                _ => {}
            }
        }
        let tiles = self.tiles.get(&id).copied().unwrap_or_default();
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
