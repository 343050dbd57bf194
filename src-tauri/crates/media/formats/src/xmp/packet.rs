//! An XMP packet as a list of properties, each with its XML as it was written. Properties can be taken out and added
//! without touching the others.
//!
//! Entities of a document type are refused, because their properties would lose their meaning in another packet. Depth,
//! prefixes and properties are limited. This module does not know the meaning of a property.

use std::collections::BTreeMap;

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::XMP_BINDINGS_MAX;
use quick_xml::Reader;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};

/// Maximum number of properties.
const PROPERTIES_MAX: usize = 10_000;

pub(super) const RDF: &str = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";

/// The properties of one photo.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Packet {
    /// What the properties are about: empty, or an id that other programs have given.
    about: String,
    pub(super) properties: Vec<Property>,
}

/// One property.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Property {
    /// The URI of its namespace.
    pub(super) namespace: String,
    pub(super) local: String,
    /// Its element.
    pub(super) xml: String,
    /// Prefixes that the element uses but does not declare, with their namespaces.
    bindings: Vec<(String, String)>,
}

impl Property {
    /// A property with the prefix of `name`. `namespaces` has all prefixes that `xml` can use.
    pub(super) fn new(name: &str, xml: String, namespaces: &[(&str, &str)]) -> Self {
        let (prefix, local) = name.split_once(':').unwrap_or(("", name));
        let owned =
            |(prefix, address): &(&str, &str)| ((*prefix).to_owned(), (*address).to_owned());
        let scope: Vec<_> = namespaces.iter().map(owned).collect();
        let namespace = scope.iter().find(|bound| bound.0 == prefix);
        Self {
            namespace: namespace.map(|bound| bound.1.clone()).unwrap_or_default(),
            local: local.to_owned(),
            bindings: used(&scope, &[], &xml),
            xml,
        }
    }
}

impl Packet {
    /// Reads a packet up to the end of `rdf:RDF`. An error describes the problem.
    pub(super) fn read(text: &str) -> Result<Self, String> {
        let mut reading = Reading {
            text,
            reader: Reader::from_str(text),
            scope: Vec::new(),
            open: Vec::new(),
            packet: Self::default(),
        };
        while !reading.step()? {}
        Ok(reading.packet)
    }

    /// Takes out the properties that `is_it` returns true for, by namespace and name.
    pub(super) fn remove(&mut self, is_it: impl Fn(&str, &str) -> bool) {
        self.properties
            .retain(|property| !is_it(&property.namespace, &property.local));
    }

    /// Replaces properties by those of another packet, and adds the others.
    pub(super) fn overlay(&mut self, other: Self) {
        self.remove(|namespace, local| {
            let mut all = other.properties.iter();
            all.any(|one| one.namespace == namespace && one.local == local)
        });
        self.properties.extend(other.properties);
    }

    /// The packet as XML, with the program that wrote it.
    pub(super) fn write(&self, program: &str) -> String {
        let mut common: BTreeMap<&str, &str> = BTreeMap::from([("rdf", RDF)]);
        for (prefix, address) in self.properties.iter().flat_map(|one| &one.bindings) {
            if !prefix.is_empty() {
                common.entry(prefix).or_insert(address);
            }
        }
        let mut text = format!(
            "<?xpacket begin=\"\u{feff}\" id=\"W5M0MpCehiHzreSzNTczkc9d\"?>\n\
             <x:xmpmeta xmlns:x=\"adobe:ns:meta/\" x:xmptk=\"{program}\">\n \
             <rdf:RDF xmlns:rdf=\"{RDF}\">\n  <rdf:Description rdf:about=\"{}\"",
            quoted(&self.about)
        );
        for (prefix, address) in common.iter().filter(|bound| *bound.0 != "rdf") {
            text.push_str(&format!("\n    xmlns:{prefix}=\"{}\"", quoted(address)));
        }
        text.push_str(">\n");
        for property in &self.properties {
            let is_missing = |(prefix, address): &&(String, String)| {
                common.get(prefix.as_str()) != Some(&address.as_str())
            };
            let missing = property.bindings.iter().filter(is_missing);
            let declared: String = missing
                .map(|(prefix, address)| match prefix.as_str() {
                    "" => format!(" xmlns=\"{}\"", quoted(address)),
                    prefix => format!(" xmlns:{prefix}=\"{}\"", quoted(address)),
                })
                .collect();
            let name_end = property.xml.find([' ', '\t', '\r', '\n', '/', '>']);
            let (name, rest) = property
                .xml
                .split_at(name_end.unwrap_or(property.xml.len()));
            text.push_str(&format!("   {name}{declared}{rest}\n"));
        }
        text.push_str("  </rdf:Description>\n </rdf:RDF>\n</x:xmpmeta>\n<?xpacket end=\"w\"?>\n");
        text
    }
}

/// An attribute's raw value for use in double quotes.
fn quoted(raw: &str) -> String {
    raw.replace('"', "&quot;")
}

/// The role of an open element.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    Outer,
    /// `rdf:RDF`, which has all descriptions.
    Rdf,
    /// `rdf:Description`: its children and attributes are properties.
    Subject,
}

struct Reading<'t> {
    text: &'t str,
    reader: Reader<&'t [u8]>,
    /// Prefix, namespace, and the depth at which it was declared.
    scope: Vec<(String, String, usize)>,
    open: Vec<Role>,
    packet: Packet,
}

impl<'t> Reading<'t> {
    /// Reads the next event; returns true at the end of `rdf:RDF`.
    fn step(&mut self) -> Result<bool, String> {
        let from = self.at();
        let (start, is_empty) = match self.event()? {
            Event::Start(start) => (start, false),
            Event::Empty(start) => (start, true),
            Event::End(_) => return Ok(self.close()),
            Event::DocType(_) => return Err("it has a document type".to_owned()),
            Event::Eof => return Err("it has no complete list of properties".to_owned()),
            _ => return Ok(false),
        };
        if Budget::check_depth(self.open.len() + 1).is_err()
            || self.packet.properties.len() > PROPERTIES_MAX
        {
            return Err("it is nested too deeply or has too many properties".to_owned());
        }
        let own = self.declare(&start)?;
        let (namespace, local) = self.resolved(start.name().into_inner());
        let role = match self.open.last() {
            Some(Role::Subject) => {
                if !is_empty {
                    self.skip()?;
                }
                let xml = self.text.get(from..self.at()).unwrap_or_default();
                let depth = self.open.len();
                self.scope.retain(|bound| bound.2 < depth);
                let property = Property {
                    namespace,
                    local,
                    bindings: used(&self.bindings(), &own, xml),
                    xml: xml.to_owned(),
                };
                self.packet.properties.push(property);
                return Ok(false);
            }
            Some(Role::Rdf) if (namespace.as_str(), local.as_str()) == (RDF, "Description") => {
                self.attributes(&start)?;
                Role::Subject
            }
            Some(Role::Rdf) => return Err(format!("it has an unknown description {local}")),
            _ if (namespace.as_str(), local.as_str()) == (RDF, "RDF") => Role::Rdf,
            _ => Role::Outer,
        };
        self.open.push(role);
        Ok(is_empty && self.close())
    }

    fn at(&self) -> usize {
        usize::try_from(self.reader.buffer_position()).unwrap_or(usize::MAX)
    }

    fn event(&mut self) -> Result<Event<'t>, String> {
        let event = self.reader.read_event();
        let event = event.map_err(|error| format!("{error} (at byte {})", self.at()))?;
        if let Event::GeneralRef(entity) = &event
            && !entity.is_char_ref()
            && resolve_predefined_entity(&entity.xml10_content()).is_none()
        {
            return Err("it has an unknown entity".to_owned());
        }
        Ok(event)
    }

    /// Closes an element, and returns whether it was `rdf:RDF`.
    fn close(&mut self) -> bool {
        let closed = self.open.pop();
        let depth = self.open.len();
        self.scope.retain(|bound| bound.2 < depth);
        closed == Some(Role::Rdf)
    }

    /// Reads up to the end of the element that has just started.
    fn skip(&mut self) -> Result<(), String> {
        let mut depth = 1;
        while depth > 0 {
            match self.event()? {
                Event::Start(_) if Budget::check_depth(depth + 1).is_err() => {
                    return Err("its elements are nested too deeply".to_owned());
                }
                Event::Start(_) => depth += 1,
                Event::End(_) => depth -= 1,
                Event::Eof => return Err("it ends before its last element is closed".to_owned()),
                _ => {}
            }
        }
        Ok(())
    }

    /// Notes the namespaces that an element declares, and returns their prefixes.
    fn declare(&mut self, start: &BytesStart<'_>) -> Result<Vec<String>, String> {
        let depth = self.open.len();
        let mut own = Vec::new();
        for (key, value) in attributes(start)? {
            if let Some(prefix) = namespace_prefix(&key) {
                if self.scope.len() >= XMP_BINDINGS_MAX {
                    return Err("it binds too many namespaces".to_owned());
                }
                self.scope.push((prefix.to_owned(), value, depth));
                own.push(prefix.to_owned());
            }
        }
        Ok(own)
    }

    /// The bindings in scope, without those that others hide.
    fn bindings(&self) -> Vec<(String, String)> {
        let mut all: Vec<(String, String)> = Vec::new();
        for (prefix, address, _) in self.scope.iter().rev() {
            if !all.iter().any(|bound| bound.0 == *prefix) {
                all.push((prefix.clone(), address.clone()));
            }
        }
        all
    }

    fn resolved(&self, name: &str) -> (String, String) {
        let (prefix, local) = name.split_once(':').unwrap_or(("", name));
        let bound = self.scope.iter().rev().find(|bound| bound.0 == prefix);
        let namespace = bound.map(|bound| bound.1.clone()).unwrap_or_default();
        (namespace, local.to_owned())
    }

    /// Turns properties that are written as attributes of their description into elements.
    fn attributes(&mut self, start: &BytesStart<'_>) -> Result<(), String> {
        let bindings = self.bindings();
        for (key, value) in attributes(start)? {
            if namespace_prefix(&key).is_some() || !key.contains(':') {
                continue;
            }
            let (namespace, local) = self.resolved(&key);
            if namespace == RDF {
                if local == "about" && self.packet.about.is_empty() {
                    self.packet.about = value;
                }
                continue;
            }
            // XML turns line breaks in attributes into spaces.
            let value = value.replace(['\r', '\n', '\t'], " ").replace('>', "&gt;");
            let xml = format!("<{key}>{value}</{key}>");
            self.packet.properties.push(Property {
                namespace,
                local,
                bindings: used(&bindings, &[], &xml),
                xml,
            });
        }
        Ok(())
    }
}

/// The names and raw values of an element's attributes.
pub(super) fn attributes(start: &BytesStart<'_>) -> Result<Vec<(String, String)>, String> {
    let mut all = start.attributes();
    let all = all.with_checks(false);
    all.map(|attribute| {
        let attribute = attribute.map_err(|error| error.to_string())?;
        let key = attribute.key.into_inner().to_owned();
        Ok((key, attribute.value.into_owned()))
    })
    .collect()
}

/// The prefix that an attribute with this name declares; empty for the default namespace.
fn namespace_prefix(key: &str) -> Option<&str> {
    match key {
        "xmlns" => Some(""),
        key => key.strip_prefix("xmlns:"),
    }
}

/// The bindings that an element may use. `own` are the prefixes that it declares itself.
fn used(scope: &[(String, String)], own: &[String], xml: &str) -> Vec<(String, String)> {
    let is_used = |(prefix, _): &&(String, String)| {
        !own.contains(prefix) && (prefix.is_empty() || xml.contains(&format!("{prefix}:")))
    };
    scope.iter().filter(is_used).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const DC: &str = "http://purl.org/dc/elements/1.1/";

    #[test]
    fn properties_stay_as_they_were_written() {
        let text = format!(
            "<?xml version='1.0'?><x:xmpmeta xmlns:x='adobe:ns:meta/'><R:RDF xmlns:R='{RDF}' xmlns:a='urn:a'>\
             <R:Description R:about='uuid:1' xmlns:b='urn:b' b:Version='1 > \"0\"'>\
             <a:One xmlns:c='urn:c'><c:x/> <![CDATA[<&]]>&amp;&#10;</a:One><!-- note --></R:Description>\
             <R:Description xmlns='{DC}' xmlns:b='urn:other'><title b:x=''>T</title><b:Two/></R:Description>\
             </R:RDF></x:xmpmeta>rubbish <"
        );
        let packet = Packet::read(&text).unwrap();
        let names: Vec<_> = packet
            .properties
            .iter()
            .map(|one| (one.namespace.as_str(), one.local.as_str()))
            .collect();
        assert_eq!(
            names,
            [
                ("urn:b", "Version"),
                ("urn:a", "One"),
                (DC, "title"),
                ("urn:other", "Two")
            ]
        );
        assert_eq!(packet.about, "uuid:1");
        let one = "<a:One xmlns:c='urn:c'><c:x/> <![CDATA[<&]]>&amp;&#10;</a:One>";
        assert_eq!(packet.properties[1].xml, one);
        // Written and read again, everything is still there, with the same namespaces.
        let written = packet.write("Test");
        assert!(written.contains(one), "{written}");
        let again = Packet::read(&written).unwrap();
        let names_again: Vec<_> = again
            .properties
            .iter()
            .map(|one| (one.namespace.as_str(), one.local.as_str()))
            .collect();
        assert_eq!(names_again, names, "{written}");
        assert_eq!(again.write("Test"), written);
    }

    #[test]
    fn overlaid_properties_take_precedence() {
        let packet = |properties: &str| {
            let text = format!(
                "<r:RDF xmlns:r='{RDF}'><r:Description xmlns:a='urn:a'>{properties}</r:Description></r:RDF>"
            );
            Packet::read(&text).unwrap()
        };
        let mut below = packet("<a:x>1</a:x><a:y>1</a:y>");
        below.overlay(packet("<a:x>2</a:x><a:z>2</a:z>"));
        assert_eq!(below, packet("<a:y>1</a:y><a:x>2</a:x><a:z>2</a:z>"));
    }

    #[test]
    fn damaged_packets_are_refused() {
        let open = format!("<r:RDF xmlns:r='{RDF}'><r:Description xmlns:a='urn:a'>");
        let deep = "<a:b>".repeat(100_000);
        for (text, why) in [
            (String::new(), "no complete list"),
            ("no XML at all".to_owned(), "no complete list"),
            (open.clone(), "no complete list"),
            (format!("{open}<a:b>"), "ends before"),
            (format!("{open}<a:b></a:c>"), "at byte"),
            (format!("{open}<a:b>&c;</a:b>"), "unknown entity"),
            (format!("{open}{deep}"), "too deeply"),
            (
                format!("<!DOCTYPE x [<!ENTITY a 'b'>]>{open}"),
                "document type",
            ),
            (
                format!("<r:RDF xmlns:r='{RDF}'><r:Bag/>"),
                "unknown description",
            ),
        ] {
            let error = Packet::read(&text).unwrap_err();
            assert!(error.contains(why), "{error}, not {why}");
        }
    }
}
