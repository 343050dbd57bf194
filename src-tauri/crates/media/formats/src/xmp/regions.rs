//! Reads the rectangles of named faces, in the forms of the Metadata Working Group and of Microsoft.

use kinfolio_common::limits::FILE_LABELS_MAX;
use kinfolio_metadata::Area;

use super::tree::{self, Namespace, Node};
use super::{Properties, is_wanted, text};
use crate::details::words;

/// The named faces in a packet. The areas are those of the stored picture, before its orientation is applied.
pub fn face_regions(packet: &[u8]) -> Vec<(String, Area)> {
    let read = text(packet).and_then(|text| tree::properties(&text, is_wanted));
    let xmp = Properties(read.unwrap_or_default());
    let regions = |namespace, property, list| {
        let lists = xmp
            .all(namespace, property)
            .filter_map(move |node| node.field(namespace, list));
        lists.flat_map(Node::items)
    };
    let standard = regions(Namespace::Regions, "Regions", "RegionList").filter_map(standard);
    let windows = regions(Namespace::MicrosoftPeople, "RegionInfo", "Regions").filter_map(windows);
    let mut faces: Vec<(String, Area)> = Vec::new();
    // digiKam writes each face in both forms.
    for face in standard.chain(windows).take(2 * FILE_LABELS_MAX) {
        if faces.iter().all(|other| other.0 != face.0) {
            faces.push(face);
        }
    }
    faces
}

fn standard(region: &Node) -> Option<(String, Area)> {
    let field = |local| region.field(Namespace::Regions, local);
    let area = field("Area").filter(|_| field("Type").map(Node::value) == Some("Face"))?;
    let number = |local| {
        area.field(Namespace::Area, local)?
            .value()
            .parse::<f32>()
            .ok()
    };
    let x = number("x")?;
    let y = number("y")?;
    let half_width = number("w")? / 2.0;
    let half_height = number("h")? / 2.0;
    let area = Area::from_shares([
        x - half_width,
        y - half_height,
        x + half_width,
        y + half_height,
    ])?;
    Some((words::name(field("Name")?.value())?, area))
}

fn windows(region: &Node) -> Option<(String, Area)> {
    let field = |local| {
        region
            .field(Namespace::MicrosoftPeople, local)
            .map(Node::value)
    };
    let numbers: Option<Vec<f32>> = field("Rectangle")?
        .split(',')
        .map(|one| one.trim().parse().ok())
        .collect();
    let [left, top, width, height] = numbers?.try_into().ok()?;
    Some((
        words::name(field("PersonDisplayName")?)?,
        Area::from_shares([left, top, left + width, top + height])?,
    ))
}
