//! Writes named faces as regions of the Metadata Working Group. The regions of other people and of pets stay.

use kinfolio_metadata::Area;

use super::{REGIONS, escaped};
use crate::xmp::faces::{self, Face};
use crate::xmp::packet::{Packet, Property, RDF};

const AREA: &str = "http://ns.adobe.com/xmp/sType/Area#";
const DIMENSIONS: &str = "http://ns.adobe.com/xap/1.0/sType/Dimensions#";

/// Named faces in the stored picture, before its orientation is applied.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FaceRegions {
    /// The width and height of that picture.
    pub pixels: (u32, u32),
    /// The names with their areas.
    pub faces: Vec<(String, Area)>,
}

impl FaceRegions {
    pub(super) fn write(&self, packet: &mut Packet) {
        if self.faces.is_empty() {
            return;
        }
        let items: String = self.faces.iter().map(item).collect();
        let is_regions = |namespace: &str, local: &str| (namespace, local) == (REGIONS, "Regions");
        let existing = packet
            .properties
            .iter_mut()
            .find(|one| is_regions(&one.namespace, &one.local));
        if let Some(existing) = existing
            && let Some(xml) = self.added_to(&existing.xml, &items)
        {
            existing.xml = xml;
            return;
        }
        packet.remove(is_regions);
        let (width, height) = self.pixels;
        let xml = format!(
            "<mwg-rs:Regions rdf:parseType=\"Resource\">\n    \
            <mwg-rs:AppliedToDimensions stDim:w=\"{width}\" stDim:h=\"{height}\" stDim:unit=\"pixel\"/>\n    \
            <mwg-rs:RegionList><rdf:Bag>{items}</rdf:Bag></mwg-rs:RegionList>\n   </mwg-rs:Regions>"
        );
        let namespaces = [("rdf", RDF), ("mwg-rs", REGIONS), ("stDim", DIMENSIONS)];
        packet
            .properties
            .push(Property::new("mwg-rs:Regions", xml, &namespaces));
    }

    /// `None` if there is no list to add them to.
    fn added_to(&self, existing: &str, items: &str) -> Option<String> {
        let decide = |name: &str| {
            if self.faces.iter().any(|face| face.0 == name) {
                Face::Remove
            } else {
                Face::Keep
            }
        };
        let mut xml = faces::changed(existing, decide).ok()?;
        let ends = xml
            .rmatch_indices("</")
            .map(|(at, _)| (at, xml[at..].split('>').next().unwrap_or_default()));
        let end = ends
            .filter(|(_, tag)| tag.ends_with(":Bag") || tag.ends_with(":Seq"))
            .map(|(at, _)| at)
            .next()?;
        xml.insert_str(end, items);
        Some(xml)
    }
}

/// It declares its own prefixes, because the packet may use others.
fn item((name, area): &(String, Area)) -> String {
    let [left, top, right, bottom] = area.shares();
    let x = left.midpoint(right);
    let y = top.midpoint(bottom);
    let width = right - left;
    let height = bottom - top;
    format!(
        "\n     <rdf:li xmlns:rdf=\"{RDF}\" xmlns:mwg-rs=\"{REGIONS}\" xmlns:stArea=\"{AREA}\" \
        rdf:parseType=\"Resource\">\n      <mwg-rs:Name>{}</mwg-rs:Name><mwg-rs:Type>Face</mwg-rs:Type>\n      \
        <mwg-rs:Area stArea:x=\"{x:.5}\" stArea:y=\"{y:.5}\" stArea:w=\"{width:.5}\" stArea:h=\"{height:.5}\" \
        stArea:unit=\"normalized\"/>\n     </rdf:li>",
        escaped(name)
    )
}

#[cfg(test)]
mod tests {
    use super::FaceRegions;
    use crate::details::Described;
    use crate::xmp::face_regions;
    use crate::xmp::writer::{CurrentDetails, merged_sidecar, new_sidecar};

    #[test]
    fn regions_are_read_back_and_those_of_others_stay() {
        let face = |name: &str, left: u16| {
            (
                name.to_owned(),
                [left, 100, left + 999, 2000].try_into().unwrap(),
            )
        };
        let details = |faces: Vec<_>| CurrentDetails {
            facts: Described {
                people: vec!["A & <B>".to_owned(), "C".to_owned()],
                ..Described::default()
            },
            faces: FaceRegions {
                pixels: (4000, 3000),
                faces,
            },
            ..CurrentDetails::default()
        };
        let first = new_sidecar(&details(vec![face("A & <B>", 0), face("C", 3000)]));
        assert_eq!(
            face_regions(first.as_bytes()),
            [face("A & <B>", 0), face("C", 3000)]
        );
        let second = merged_sidecar(first.as_bytes(), &details(vec![face("C", 5000)])).unwrap();
        assert_eq!(
            face_regions(second.as_bytes()),
            [face("A & <B>", 0), face("C", 5000)]
        );
        assert_eq!(second.matches("<mwg-rs:Name>").count(), 2);
    }
}
