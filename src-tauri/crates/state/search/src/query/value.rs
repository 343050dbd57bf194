//! Parses the values of fields, after the colon.

use std::ops::Bound;

use kinfolio_catalog::{LabelKind, Safety, field};
use kinfolio_messages::MessageText;

use super::parser::{Value, in_each_spelling, shown, words, wrong};
use super::{
    FieldCondition, FieldValueKind, Flag, Label, Matching, Node, NumberField, Numbers, Own,
    QueryError, TextField, Words, amount, messages, taken,
};
use crate::fold;
use crate::geo::{Circle, Rectangle};
use crate::own::Between;

const FIELDS: &str = "tag, album, person, thing, text, place, camera, lens, iso, taken, day, near, in, has, is, \
    rating, type, size, pixels, width, height, device, folder, path, like, about, field.NAME";

/// Parses `name:value`; `start` is the position of the name.
pub(super) fn field(start: usize, name: &str, value: &Value) -> Result<Node, QueryError> {
    if name.is_empty() {
        return Err(wrong(start, messages::FIELD_NAMELESS));
    }
    if let Some(own) = name
        .get(..6)
        .filter(|start| start.eq_ignore_ascii_case("field."))
    {
        return self::own(start, &name[own.len()..], value);
    }
    let read = match name.to_ascii_lowercase().as_str() {
        "tag" => tag,
        "album" => album,
        "person" => |value: &Value| within(TextField::Person, value),
        "camera" => |value: &Value| within(TextField::Camera, value),
        "lens" => |value: &Value| within(TextField::Lens, value),
        "folder" => |value: &Value| within(TextField::Folder, value),
        "path" => |value: &Value| Ok(Node::FolderPath(value.text.trim_matches('/').to_owned())),
        "match" => |value: &Value| match value.text.to_ascii_lowercase().as_str() {
            "positions" => Ok(Node::Forms(Matching::Positions)),
            "trips" => Ok(Node::Forms(Matching::Trips)),
            "forms" => Ok(Node::Forms(Matching::Forms)),
            "words" | "unarchived" => Ok(Node::Forms(Matching::Words)),
            _ => Err(wrong(value.at, messages::MATCH)),
        },
        "place" if value.text.starts_with('/') => {
            |value: &Value| Ok(Node::PlacePath(value.text.clone()))
        }
        "place" => |value: &Value| within(TextField::Place, value),
        "iso" => |value: &Value| number(NumberField::Iso, value),
        "rating" => |value: &Value| number(NumberField::Rating, value),
        "size" => |value: &Value| number(NumberField::Bytes, value),
        "pixels" => |value: &Value| number(NumberField::Pixels, value),
        "width" => |value: &Value| number(NumberField::Width, value),
        "height" => |value: &Value| number(NumberField::Height, value),
        "thing" => |value: &Value| spelled(value, Node::Thing),
        "text" => |value: &Value| spelled(value, Node::Text),
        "like" => |value: &Value| {
            value
                .text
                .parse()
                .map(Node::Like)
                .map_err(|_| wrong(value.at, messages::LIKE))
        },
        "about" => |value: &Value| Ok(Node::About(value.text.trim().to_owned())),
        "day" => taken::days,
        "taken" => |value: &Value| taken::range(value).map(Node::Taken),
        "added" => |value: &Value| taken::range(value).map(Node::Added),
        "sender" => |value: &Value| Ok(Node::Sender(value.text.trim().to_owned())),
        "near" => near,
        "in" => rectangle,
        "has" => has,
        "is" => is,
        "type" => |value: &Value| Ok(Node::Type(fold::fold(value.text.trim()))),
        "device" => |value: &Value| Ok(Node::Device(value.text.trim().to_owned())),
        _ => {
            let said = messages::FIELD_UNKNOWN.with("given", shown(name));
            return Err(wrong(start, said.with("fields", FIELDS)));
        }
    };
    if value.text.trim().is_empty() {
        return Err(wrong(value.at, messages::VALUE_MISSING.with("field", name)));
    }
    read(value)
}

fn tag(value: &Value) -> Result<Node, QueryError> {
    let parts: Vec<_> = value.text.split('/').map(str::trim).collect();
    let label = label(value, LabelKind::Tags, parts.join("/"));
    if label.path.split('/').any(str::is_empty) {
        return Err(wrong(value.at, messages::TAG_EMPTY_PART));
    }
    Ok(Node::Tag(label))
}

fn album(value: &Value) -> Result<Node, QueryError> {
    Ok(Node::Album(label(
        value,
        LabelKind::Albums,
        value.text.trim().to_owned(),
    )))
}

/// A name is looked for as it is stored. For example, a search that was saved as `album:".."` finds the album `‥`.
fn label(value: &Value, list: LabelKind, typed: String) -> Label {
    let typed = list.label(&typed).unwrap_or(typed);
    Label {
        path: fold::path(&typed),
        typed,
        part: if value.quoted {
            Vec::new()
        } else {
            fold::spellings(&value.text)
        },
    }
}

fn number(field: NumberField, value: &Value) -> Result<Node, QueryError> {
    let numbers = match field {
        NumberField::Rating => numbers(value, 5),
        NumberField::Iso | NumberField::Width | NumberField::Height => {
            numbers(value, u32::MAX.into())
        }
        NumberField::Bytes => amount::range(value, amount::BYTES),
        NumberField::Pixels => amount::range(value, amount::PIXELS),
    };
    Ok(Node::Number(field, numbers?))
}

/// own = "*" | words | [ "<" | "<=" | ">" | ">=" ] bound | bound ".." bound
fn own(start: usize, name: &str, value: &Value) -> Result<Node, QueryError> {
    let name = fold::fold(name);
    if name.is_empty() {
        return Err(wrong(start, messages::OWN_NAMELESS));
    }
    let text = value.text.trim();
    if text.is_empty() {
        let said = messages::VALUE_MISSING.with("field", format_args!("field.{name}"));
        return Err(wrong(value.at, said));
    }
    let compares = !comparison(text).0.is_empty() || text.contains("..");
    let holds = if value.quoted || !compares {
        match text {
            "*" if !value.quoted => FieldCondition::Anything,
            text => {
                // A number must be complete, because its prefix is a different number.
                let prefix = !value.quoted && text.ends_with(char::is_alphabetic);
                let words = words(value.at, text, prefix, false)?;
                FieldCondition::Words(words, field::number(text), taken::range(value).ok())
            }
        }
    } else {
        let between = Between {
            numbers: bounds(text),
            days: taken::range(value).ok(),
        };
        if between.numbers.is_none() && between.days.is_none() {
            let said = messages::OWN_NOT_COMPARED.with("given", text);
            return Err(wrong(value.at, said));
        }
        FieldCondition::Between(between)
    };
    let (number, day) = match &holds {
        FieldCondition::Anything => (true, true),
        FieldCondition::Words(_, number, days) => (number.is_some(), days.is_some()),
        FieldCondition::Between(between) => (between.numbers.is_some(), between.days.is_some()),
    };
    let at = value.at;
    Ok(Node::Own(Own {
        at: start,
        name,
        holds,
        value: FieldValueKind { at, number, day },
    }))
}

/// The range of numbers in a comparison.
fn bounds(text: &str) -> Option<(Bound<f64>, Bound<f64>)> {
    if let Some((from, to)) = text.split_once("..") {
        let from = field::number(from)?;
        let to = field::number(to)?;
        return (from <= to).then_some((Bound::Included(from), Bound::Included(to)));
    }
    let (compare, rest) = comparison(text);
    let n = field::number(rest)?;
    Some(match compare {
        "<" => (Bound::Unbounded, Bound::Excluded(n)),
        "<=" => (Bound::Unbounded, Bound::Included(n)),
        ">" => (Bound::Excluded(n), Bound::Unbounded),
        _ => (Bound::Included(n), Bound::Unbounded),
    })
}

fn within(field: TextField, value: &Value) -> Result<Node, QueryError> {
    spelled(value, |words| Node::Within(field, words))
}

fn spelled(value: &Value, node: impl Fn(Words) -> Node) -> Result<Node, QueryError> {
    let words = words(value.at, &value.text, !value.quoted, false)?;
    Ok(in_each_spelling(&value.text, &words, node))
}

fn has(value: &Value) -> Result<Node, QueryError> {
    let flag = match value.text.to_ascii_lowercase().as_str() {
        "gps" => Flag::Gps,
        "date" => Flag::Date,
        "caption" => Flag::Caption,
        "conflict" => Flag::Conflict,
        "tags" => Flag::Tags,
        "albums" => Flag::Albums,
        "people" => Flag::People,
        _ => {
            return Err(wrong(value.at, messages::HAS));
        }
    };
    Ok(Node::Flag(flag))
}

fn is(value: &Value) -> Result<Node, QueryError> {
    match value.text.to_ascii_lowercase().as_str() {
        "favorite" => Ok(Node::Flag(Flag::Favorite)),
        "trashed" => Ok(Node::Flag(Flag::Trashed)),
        "hidden" => Ok(Node::Flag(Flag::Hidden)),
        "archived" => Ok(Node::Flag(Flag::Archived)),
        "pending" => Ok(Node::Flag(Flag::Pending)),
        "safe" => Ok(Node::Safety(Safety::Safe)),
        "only-copy" => Ok(Node::Safety(Safety::OneCopy)),
        "lost" => Ok(Node::Safety(Safety::Lost)),
        "file" => Ok(Node::Flag(Flag::OtherFile)),
        "video" => Ok(Node::Flag(Flag::Video)),
        "duplicate" => Ok(Node::Flag(Flag::Duplicate)),
        "home" => Ok(Node::Flag(Flag::Home)),
        "away" => Ok(Node::Flag(Flag::Away)),
        "portrait" => Ok(Node::Flag(Flag::Portrait)),
        "landscape" => Ok(Node::Flag(Flag::Landscape)),
        "square" => Ok(Node::Flag(Flag::Square)),
        "panorama" => Ok(Node::Flag(Flag::Panorama)),
        _ => Err(wrong(value.at, messages::IS)),
    }
}

/// numbers = [ "<" | "<=" | ">" | ">=" ] n | n ".." n
fn numbers(value: &Value, max: u64) -> Result<Numbers, QueryError> {
    let number = |at: usize, text: &str| match text.parse::<u64>() {
        Ok(number) if number <= max && text.bytes().all(|byte| byte.is_ascii_digit()) => Ok(number),
        Ok(_) if max < 100 => {
            let said = messages::OUT_OF_RANGE.with("given", shown(text));
            Err(wrong(at, said.with("max", max)))
        }
        _ => Err(wrong(at, messages::NO_NUMBER.with("given", shown(text)))),
    };
    let text = value.text.as_str();
    if let Some((from, to)) = text.split_once("..") {
        let first = number(value.at, from)?;
        let last = number(value.at + from.chars().count() + 2, to)?;
        if first > last {
            return Err(wrong(value.at, messages::BACKWARDS.with("given", text)));
        }
        return Ok((Bound::Included(first), Bound::Included(last)));
    }
    let (compare, rest) = comparison(text);
    let n = number(value.at + compare.len(), rest)?;
    Ok(match compare {
        "<" => (Bound::Unbounded, Bound::Excluded(n)),
        "<=" => (Bound::Unbounded, Bound::Included(n)),
        ">" => (Bound::Excluded(n), Bound::Unbounded),
        ">=" => (Bound::Included(n), Bound::Unbounded),
        _ => (Bound::Included(n), Bound::Included(n)),
    })
}

/// Splits a text into the comparison operator, which may be empty, and the rest.
pub(super) fn comparison(text: &str) -> (&str, &str) {
    let signs = ["<=", ">=", "<", ">"];
    let sign = signs
        .into_iter()
        .find(|sign| text.starts_with(sign))
        .unwrap_or("");
    text.split_at(sign.len())
}

/// near = lat "," lon "," distance
fn near(value: &Value) -> Result<Node, QueryError> {
    let parts = parts(value);
    let [lat, lon, distance] = parts.as_slice() else {
        return Err(wrong(value.at, messages::NEAR));
    };
    Ok(Node::Near(Circle {
        lat: latitude(lat)?,
        lon: longitude(lon)?,
        radius_m: metres(distance)?,
    }))
}

/// in = south "," west "," north "," east
fn rectangle(value: &Value) -> Result<Node, QueryError> {
    let parts = parts(value);
    let [south, west, north, east] = parts.as_slice() else {
        return Err(wrong(value.at, messages::IN));
    };
    let rectangle = Rectangle {
        south: latitude(south)?,
        west: longitude(west)?,
        north: latitude(north)?,
        east: longitude(east)?,
    };
    if rectangle.south > rectangle.north {
        return Err(wrong(south.at, messages::SOUTH_NORTH));
    }
    Ok(Node::In(rectangle))
}

/// A comma-separated part of a value, with its position.
struct Part<'a> {
    at: usize,
    text: &'a str,
}

fn parts(value: &Value) -> Vec<Part<'_>> {
    let mut at = value.at + usize::from(value.quoted);
    let mut parts = Vec::new();
    for text in value.text.split(',') {
        parts.push(Part {
            at,
            text: text.trim(),
        });
        at += text.chars().count() + 1;
    }
    parts
}

fn latitude(part: &Part<'_>) -> Result<f64, QueryError> {
    degrees(part, 90.0, messages::NO_LATITUDE)
}

fn longitude(part: &Part<'_>) -> Result<f64, QueryError> {
    degrees(part, 180.0, messages::NO_LONGITUDE)
}

fn degrees(part: &Part<'_>, max: f64, otherwise: MessageText) -> Result<f64, QueryError> {
    match decimal(part.text) {
        Some(degrees) if degrees.abs() <= max => Ok(degrees),
        _ => Err(wrong(part.at, otherwise.with("given", shown(part.text)))),
    }
}

fn metres(part: &Part<'_>) -> Result<f64, QueryError> {
    let text = part.text.to_ascii_lowercase();
    let unit_at = text
        .find(|c: char| c.is_ascii_alphabetic())
        .unwrap_or(text.len());
    let (number, unit) = text.split_at(unit_at);
    let unit_m = match unit {
        "" | "km" => 1000.0,
        "m" => 1.0,
        "mi" => 1609.344,
        _ => {
            let said = messages::NO_UNIT.with("given", shown(unit));
            return Err(wrong(part.at, said));
        }
    };
    match decimal(number.trim_end()) {
        Some(distance) if distance >= 0.0 => Ok(distance * unit_m),
        _ => {
            let said = messages::NO_DISTANCE.with("given", shown(part.text));
            Err(wrong(part.at, said))
        }
    }
}

/// Parses a plain decimal number, without exponent or infinity.
fn decimal(text: &str) -> Option<f64> {
    let plain = text
        .bytes()
        .all(|byte| matches!(byte, b'0'..=b'9' | b'.' | b'-' | b'+'));
    text.parse()
        .ok()
        .filter(|number: &f64| plain && number.is_finite())
}
