//! Changes the names on face regions, in the forms of the Metadata Working Group and of Microsoft. Areas and all other
//! details of a region stay as they are.

use std::borrow::Cow;

use quick_xml::Reader;
use quick_xml::escape::{escape, unescape};
use quick_xml::events::{BytesStart, Event};

use super::packet::attributes;
use crate::details::words;

/// What becomes of a region.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Face {
    Keep,
    Rename(String),
    Remove,
}

/// The property `xml` with the regions of some people renamed or removed. `decide` gets the name on a face.
pub(super) fn changed(xml: &str, decide: impl Fn(&str) -> Face) -> Result<String, String> {
    let mut text = String::with_capacity(xml.len());
    let mut reader = Reader::from_str(xml);
    let mut copied = 0;
    // Regions are the outermost list items.
    while let Some((from, to)) = next_item(&mut reader)? {
        let region = xml.get(from..to).unwrap_or_default();
        let decision = name(region)?.map_or(Face::Keep, |name| decide(&name));
        text.push_str(xml.get(copied..from).unwrap_or_default());
        match decision {
            Face::Keep => text.push_str(region),
            Face::Rename(name) => text.push_str(&renamed(region, &name)?),
            Face::Remove => {}
        }
        copied = to;
    }
    text.push_str(xml.get(copied..).unwrap_or_default());
    Ok(text)
}

fn at(reader: &Reader<&[u8]>) -> usize {
    usize::try_from(reader.buffer_position()).unwrap_or(usize::MAX)
}

fn local(name: &str) -> &str {
    name.rsplit(':').next().unwrap_or_default()
}

fn is_name(name: &str) -> bool {
    matches!(local(name), "Name" | "PersonDisplayName")
}

/// Where the next list item begins and ends.
fn next_item(reader: &mut Reader<&[u8]>) -> Result<Option<(usize, usize)>, String> {
    let mut open = None;
    loop {
        let from = at(reader);
        match reader.read_event().map_err(|error| error.to_string())? {
            Event::Start(start) if local(start.name().into_inner()) == "li" => {
                let (begin, depth) = open.unwrap_or((from, 0));
                open = Some((begin, depth + 1));
            }
            Event::End(end) if local(end.name().into_inner()) == "li" => match open {
                Some((begin, 1)) => return Ok(Some((begin, at(reader)))),
                Some((begin, depth)) => open = Some((begin, depth - 1)),
                None => {}
            },
            Event::Empty(start) if open.is_none() && local(start.name().into_inner()) == "li" => {
                return Ok(Some((from, at(reader))));
            }
            Event::Eof => return Ok(None),
            _ => {}
        }
    }
}

/// The name on a region, unless it marks something other than a face.
fn name(region: &str) -> Result<Option<String>, String> {
    let mut reader = Reader::from_str(region);
    let mut name = String::new();
    let mut kind = String::new();
    let mut element = String::new();
    loop {
        match reader.read_event().map_err(|error| error.to_string())? {
            Event::Start(start) | Event::Empty(start) => {
                for (key, value) in attributes(&start)? {
                    let value = unescape(&value).map(Cow::into_owned);
                    match local(&key) {
                        key if is_name(key) => name = value.unwrap_or_default(),
                        "Type" => kind = value.unwrap_or_default(),
                        _ => {}
                    }
                }
                element = local(start.name().into_inner()).to_owned();
            }
            Event::Text(text) if is_name(&element) => name.push_str(&text.xml10_content()),
            Event::CData(text) if is_name(&element) => name.push_str(&text.xml10_content()),
            Event::Text(text) if element == "Type" => kind.push_str(text.xml10_content().trim()),
            Event::GeneralRef(entity) if is_name(&element) => {
                let raw = format!("&{};", entity.xml10_content());
                name.push_str(&unescape(&raw).unwrap_or_default());
            }
            Event::End(_) => element.clear(),
            Event::Eof => break,
            _ => {}
        }
    }
    let is_face = kind.is_empty() || kind == "Face";
    Ok(words::name(&name).filter(|_| is_face))
}

/// The region with another name.
fn renamed(region: &str, to: &str) -> Result<String, String> {
    let mut text = String::with_capacity(region.len());
    let mut reader = Reader::from_str(region);
    let mut is_inside = false;
    loop {
        let from = at(&reader);
        let event = reader.read_event().map_err(|error| error.to_string())?;
        let raw = region.get(from..at(&reader)).unwrap_or_default();
        match event {
            Event::Start(start) => {
                text.push_str(&tag(&start, raw, to, ">")?);
                is_inside = is_name(start.name().into_inner());
                if is_inside {
                    text.push_str(&escape(to));
                }
            }
            Event::Empty(start) => text.push_str(&tag(&start, raw, to, "/>")?),
            Event::End(_) => {
                is_inside = false;
                text.push_str(raw);
            }
            Event::Eof => return Ok(text),
            _ if is_inside => {}
            _ => text.push_str(raw),
        }
    }
}

/// A start tag with another name in its attributes.
fn tag(start: &BytesStart<'_>, raw: &str, to: &str, end: &str) -> Result<String, String> {
    let attributes = attributes(start)?;
    if !attributes.iter().any(|(key, _)| is_name(key)) {
        return Ok(raw.to_owned());
    }
    let mut text = format!("<{}", start.name().into_inner());
    for (key, value) in attributes {
        let value = if is_name(&key) {
            escape(to).into_owned()
        } else {
            value.replace('"', "&quot;")
        };
        text.push_str(&format!(" {key}=\"{value}\""));
    }
    text.push_str(end);
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_named_faces_change() {
        let decide = |name: &str| match name {
            "Anna & Co" => Face::Rename("Änne <3".to_owned()),
            "Ben" => Face::Remove,
            _ => Face::Keep,
        };
        let check = |region: &str, expect: &str| {
            let around = |region: &str| format!("<m:R><rdf:Bag> {region}<rdf:li/></rdf:Bag></m:R>");
            assert_eq!(changed(&around(region), decide), Ok(around(expect)));
        };
        check(
            "<rdf:li><d m:Name='Anna &amp; Co' m:Type='Face'><m:Area a:x='0.5'/></d></rdf:li>",
            "<rdf:li><d m:Name=\"Änne &lt;3\" m:Type=\"Face\"><m:Area a:x='0.5'/></d></rdf:li>",
        );
        check(
            "<rdf:li><m:Name>Anna &amp; Co</m:Name><m:Type>Face</m:Type></rdf:li>",
            "<rdf:li><m:Name>Änne &lt;3</m:Name><m:Type>Face</m:Type></rdf:li>",
        );
        check("<rdf:li MPReg:PersonDisplayName='Ben'/>", "");
        check(
            "<rdf:li><m:Name>Ben</m:Name><x><rdf:li>y</rdf:li></x></rdf:li>",
            "",
        );
        for same in [
            "<rdf:li><m:Name>Ben</m:Name><m:Type>Pet</m:Type></rdf:li>",
            "<rdf:li m:Name='Cleo' m:Type='Face'/>",
            "<rdf:li m:Type='Face'/>",
        ] {
            check(same, same);
        }
        assert!(changed("<a><rdf:li></a>", decide).is_err());
    }
}
