//! Parses the relevant properties of an XMP packet into small trees. RDF has several notations for the same data
//! (attributes or elements, `parseType`, nested descriptions, any prefix), which all give the same tree.
//!
//! Only XML's five predefined entities are expanded; entity declarations are ignored. Depth, prefixes and nodes are
//! limited. This module does not know the meaning of a property.

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::XMP_BINDINGS_MAX;
use quick_xml::Reader;
use quick_xml::XmlVersion;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};

/// Maximum number of nodes kept from one packet.
const NODES_MAX: usize = 20_000;

/// The namespace of a name. Only its URI matters; prefixes are arbitrary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Namespace {
    Rdf,
    Dc,
    Lightroom,
    DigiKam,
    Microsoft,
    Xmp,
    Exif,
    Tiff,
    Photoshop,
    Iptc,
    IptcCore,
    Regions,
    Area,
    MicrosoftPeople,
    Kinfolio,
    Other,
}

impl Namespace {
    fn of(address: &str) -> Self {
        match address {
            "http://www.w3.org/1999/02/22-rdf-syntax-ns#" => Self::Rdf,
            "http://purl.org/dc/elements/1.1/" => Self::Dc,
            "http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/" => Self::IptcCore,
            "http://ns.adobe.com/lightroom/1.0/" => Self::Lightroom,
            "http://www.digikam.org/ns/1.0/" => Self::DigiKam,
            "http://ns.microsoft.com/photo/1.0" | "http://ns.microsoft.com/photo/1.0/" => {
                Self::Microsoft
            }
            "http://ns.adobe.com/xap/1.0/" => Self::Xmp,
            "http://ns.adobe.com/exif/1.0/" => Self::Exif,
            "http://ns.adobe.com/tiff/1.0/" => Self::Tiff,
            "http://ns.adobe.com/photoshop/1.0/" => Self::Photoshop,
            "http://iptc.org/std/Iptc4xmpExt/2008-02-29/" => Self::Iptc,
            "http://www.metadataworkinggroup.com/schemas/regions/" => Self::Regions,
            "http://ns.adobe.com/xmp/sType/Area#" => Self::Area,
            "http://ns.microsoft.com/photo/1.2/"
            | "http://ns.microsoft.com/photo/1.2/t/RegionInfo#"
            | "http://ns.microsoft.com/photo/1.2/t/Region#" => Self::MicrosoftPeople,
            super::KINFOLIO => Self::Kinfolio,
            _ => Self::Other,
        }
    }
}

/// A property, a field of a structure, or an item of a list.
#[derive(Debug)]
pub(super) struct Node {
    pub(super) name: (Namespace, String),
    /// `xml:lang`, lower case.
    pub(super) lang: String,
    pub(super) text: String,
    pub(super) children: Vec<Node>,
}

impl Node {
    /// The items of a list, or the node itself if a single value is not written as a list.
    pub(super) fn items(&self) -> Vec<&Node> {
        let is_list = |node: &&Node| {
            node.name.0 == Namespace::Rdf && matches!(node.name.1.as_str(), "Bag" | "Seq" | "Alt")
        };
        match self.children.iter().find(is_list) {
            Some(list) => list.children.iter().collect(),
            None => vec![self],
        }
    }

    /// The text of a simple value, with or without qualifiers.
    pub(super) fn value(&self) -> &str {
        let qualified = self.field(Namespace::Rdf, "value");
        qualified.map_or(&self.text, |value| &value.text).trim()
    }

    /// A field of a structure.
    pub(super) fn field(&self, namespace: Namespace, local: &str) -> Option<&Node> {
        let nested = |node: &&Node| node.name.0 == Namespace::Rdf && node.name.1 == "Description";
        let of_itself = self
            .children
            .iter()
            .find(|node| node.name.0 == namespace && node.name.1 == local);
        of_itself.or_else(|| {
            let mut descriptions = self.children.iter().filter(nested);
            descriptions.find_map(|nested| nested.field(namespace, local))
        })
    }
}

/// Reads the `wanted` properties in order. An error describes the problem with the XML. Reading stops at the end of
/// `rdf:RDF`, because the rest of an older packet can follow it.
pub(super) fn properties(
    xml: &str,
    wanted: fn(Namespace, &str) -> bool,
) -> Result<Vec<Node>, String> {
    let mut reading = Reading {
        wanted,
        bindings: Vec::new(),
        open: Vec::new(),
        properties: Vec::new(),
        nodes: 0,
    };
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    let place = |reader: &Reader<_>| reader.error_position();
    loop {
        let event = reader
            .read_event()
            .map_err(|error| format!("{error} (at byte {})", place(&reader)))?;
        match event {
            Event::Start(start) => reading.start(&start)?,
            Event::End(_) => {
                if reading.end() {
                    return Ok(reading.properties);
                }
            }
            Event::Text(text) => reading.text(&text.xml10_content()),
            Event::CData(text) => reading.text(&text.xml10_content()),
            Event::GeneralRef(entity) => match entity.resolve_char_ref() {
                Ok(Some(c)) => reading.text(c.encode_utf8(&mut [0; 4])),
                _ => reading.text(known(&entity.xml10_content())),
            },
            Event::Eof if reading.open.is_empty() => return Ok(reading.properties),
            Event::Eof => return Err("it ends before its last element is closed".to_owned()),
            Event::Decl(_)
            | Event::PI(_)
            | Event::Comment(_)
            | Event::DocType(_)
            | Event::Empty(_) => {}
        }
    }
}

/// The role of an open element.
enum Open {
    /// `rdf:RDF`, which has all descriptions.
    Rdf,
    /// `rdf:Description` at the top: its children are properties.
    Subject,
    /// A wanted property, or something inside it.
    Kept(Node),
    /// Any other element; its content is ignored if the flag is set.
    Other { skipped: bool },
}

struct Reading {
    wanted: fn(Namespace, &str) -> bool,
    /// Prefix, namespace, and the depth at which it was declared.
    bindings: Vec<(String, Namespace, usize)>,
    open: Vec<Open>,
    properties: Vec<Node>,
    nodes: usize,
}

impl Reading {
    fn start(&mut self, element: &BytesStart<'_>) -> Result<(), String> {
        if Budget::check_depth(self.open.len() + 1).is_err() {
            return Err("its elements are nested too deeply".to_owned());
        }
        let mut attributes = Vec::new();
        for attribute in element.attributes().with_checks(false) {
            let attribute = attribute.map_err(|error| error.to_string())?;
            let value = attribute
                .normalized_value_with(XmlVersion::Implicit1_0, 1, |entity| Some(known(entity)));
            let value = value.map_err(|error| error.to_string())?;
            let key = attribute.key.into_inner();
            if let Some(prefix) = key.strip_prefix("xmlns") {
                let prefix = prefix.trim_start_matches(':').to_owned();
                let depth = self.open.len();
                if self.bindings.len() >= XMP_BINDINGS_MAX {
                    return Err("it binds too many namespaces".to_owned());
                }
                self.bindings.push((prefix, Namespace::of(&value), depth));
            } else if self.attributes_matter() && attributes.len() < NODES_MAX {
                attributes.push((key.to_owned(), value.into_owned()));
            }
        }
        let name = self.resolved(element.name().into_inner(), true);
        let opened = match self.open.last() {
            Some(Open::Other { skipped: true }) => Open::Other { skipped: true },
            Some(Open::Kept(_)) => self.kept(name, attributes),
            Some(Open::Subject) if (self.wanted)(name.0, &name.1) => self.kept(name, attributes),
            Some(Open::Subject) => Open::Other { skipped: true },
            None | Some(Open::Rdf | Open::Other { skipped: false }) => {
                match (name.0, name.1.as_str()) {
                    (Namespace::Rdf, "Description") => {
                        self.properties_of(attributes);
                        Open::Subject
                    }
                    (Namespace::Rdf, "RDF") => Open::Rdf,
                    _ => Open::Other { skipped: false },
                }
            }
        };
        self.open.push(opened);
        Ok(())
    }

    fn attributes_matter(&self) -> bool {
        !matches!(self.open.last(), Some(Open::Other { skipped: true }))
    }

    /// Reads properties that are written as attributes of their description.
    fn properties_of(&mut self, attributes: Vec<(String, String)>) {
        for (key, text) in attributes {
            let name = self.resolved(&key, false);
            if (self.wanted)(name.0, &name.1) && self.nodes < NODES_MAX {
                self.nodes += 1;
                self.properties.push(leaf(name, text));
            }
        }
    }

    fn kept(&mut self, name: (Namespace, String), attributes: Vec<(String, String)>) -> Open {
        if self.nodes >= NODES_MAX {
            return Open::Other { skipped: true };
        }
        self.nodes += 1;
        let mut node = leaf(name, String::new());
        for (key, text) in attributes {
            if key == "xml:lang" {
                node.lang = text.to_lowercase();
                continue;
            }
            let name = self.resolved(&key, false);
            match name {
                (Namespace::Rdf, local) if local == "resource" => node.text = text,
                (Namespace::Rdf, local) if local != "value" => {}
                name if self.nodes < NODES_MAX => {
                    self.nodes += 1;
                    node.children.push(leaf(name, text));
                }
                _ => {}
            }
        }
        Open::Kept(node)
    }

    fn text(&mut self, text: &str) {
        if let Some(Open::Kept(node)) = self.open.last_mut() {
            node.text.push_str(text);
        }
    }

    /// Closes an element, and returns whether it was `rdf:RDF`.
    fn end(&mut self) -> bool {
        let closed = self.open.pop();
        let depth = self.open.len();
        while self.bindings.last().is_some_and(|bound| bound.2 >= depth) {
            self.bindings.pop();
        }
        match (closed, self.open.last_mut()) {
            (Some(Open::Kept(node)), Some(Open::Kept(parent))) => parent.children.push(node),
            (Some(Open::Kept(node)), _) => self.properties.push(node),
            (Some(Open::Rdf), _) => return true,
            _ => {}
        }
        false
    }

    fn resolved(&self, name: &str, is_element: bool) -> (Namespace, String) {
        let (prefix, local) = match name.split_once(':') {
            Some((prefix, local)) => (prefix, local),
            // An attribute without a prefix has no namespace.
            None if !is_element => return (Namespace::Other, name.to_owned()),
            None => ("", name),
        };
        let bound = self.bindings.iter().rev().find(|bound| bound.0 == prefix);
        let namespace = bound.map_or(Namespace::Other, |bound| bound.1);
        (namespace, local.to_owned())
    }
}

/// The text of an entity. Entities that XML does not predefine are dropped.
fn known(entity: &str) -> &'static str {
    resolve_predefined_entity(entity).unwrap_or_default()
}

fn leaf(name: (Namespace, String), text: String) -> Node {
    Node {
        name,
        lang: String::new(),
        text,
        children: Vec::new(),
    }
}
