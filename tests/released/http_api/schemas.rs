//! Whether a JSON schema still describes what an earlier one did.

use std::cell::RefCell;
use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::breaks::{fields, resolved};

/// Who writes the values. What programs send may be allowed more later on; what they get must stay
/// within what they know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Request,
    Response,
}

/// Limits of what may be sent, each with whether a larger one allows more.
const LIMITS: [(&str, bool); 6] = [
    ("minimum", false),
    ("maximum", true),
    ("minLength", false),
    ("maxLength", true),
    ("minItems", false),
    ("maxItems", true),
];

/// Formats of numbers, the narrower ones first.
const NUMBERS: [&str; 4] = ["int32", "int64", "float", "double"];

/// The schemas of two documents.
pub struct Schemas<'a> {
    pub released: &'a Value,
    pub today: &'a Value,
    /// Those that are being compared: a schema may refer to itself.
    open: RefCell<Vec<(Value, Value)>>,
}

impl<'a> Schemas<'a> {
    pub fn new(released: &'a Value, today: &'a Value) -> Self {
        Self {
            released,
            today,
            open: RefCell::default(),
        }
    }

    /// What of `then` is not so in `now`, each with its path, which begins with `at`.
    pub fn breaks(&self, direction: Direction, at: &str, then: &Value, now: &Value) -> Vec<String> {
        // The release described bytes as an array of numbers.
        if now["format"] == "binary" && then["type"] == "array" {
            return Vec::new();
        }
        let before = alternatives(self.released, then);
        let after = alternatives(self.today, now);
        self.in_alternatives(direction, at, &before, &after)
    }

    fn in_alternatives(
        &self,
        direction: Direction,
        at: &str,
        before: &[Value],
        after: &[Value],
    ) -> Vec<String> {
        let fits = |then: &Value, now: &Value| fits(direction, &then["type"], &now["type"]);
        let mut breaks = Vec::new();
        for then in before {
            let alike = after.iter().filter(|now| fits(then, now));
            let compared = alike.map(|now| self.in_one(direction, at, then, now));
            match compared.min_by_key(Vec::len) {
                Some(found) => breaks.extend(found),
                // Programs that can do with `null` need not get it.
                None if direction == Direction::Response && then["type"] == "null" => {}
                None => return vec![format!("{at}: was {}, is {}", types(before), types(after))],
            }
        }
        let known = |now: &Value| before.iter().any(|then| fits(then, now));
        if direction == Direction::Response && !after.iter().all(known) {
            breaks.push(format!("{at}: was {}, is {}", types(before), types(after)));
        }
        breaks
    }

    /// The same of schemas that have one type each.
    fn in_one(&self, direction: Direction, at: &str, then: &Value, now: &Value) -> Vec<String> {
        let pair = (then.clone(), now.clone());
        if self.open.borrow().contains(&pair) {
            return Vec::new();
        }
        self.open.borrow_mut().push(pair);
        let mut breaks = self.in_properties(direction, at, then, now);
        if then["items"].is_object() {
            let at = format!("{at}[]");
            breaks.extend(self.breaks(direction, &at, &then["items"], &now["items"]));
        }
        let others_then = &then["additionalProperties"];
        let others_now = &now["additionalProperties"];
        let had_others = match direction {
            Direction::Request => others_then != false,
            Direction::Response => others_then.is_object(),
        };
        if had_others && others_now == false {
            breaks.push(format!("{at}: has no fields of other names any more"));
        } else if others_then.is_object() {
            breaks.extend(self.breaks(direction, &format!("{at}.*"), others_then, others_now));
        }
        breaks.extend(in_values(direction, at, then, now));
        if direction == Direction::Request {
            breaks.extend(in_limits(at, then, now));
        }
        self.open.borrow_mut().pop();
        breaks
    }

    fn in_properties(
        &self,
        direction: Direction,
        at: &str,
        then: &Value,
        now: &Value,
    ) -> Vec<String> {
        let mut breaks = Vec::new();
        for (name, before) in fields(&then["properties"]) {
            let at = format!("{at}.{name}");
            match now["properties"].get(name) {
                None => breaks.push(format!("{at}: is gone")),
                Some(after) => {
                    breaks.extend(self.breaks(direction, &at, before, after));
                    match (direction, requires(then, name), requires(now, name)) {
                        (Direction::Request, false, true) => {
                            breaks.push(format!("{at}: is required now"));
                        }
                        (Direction::Response, true, false) => {
                            breaks.push(format!("{at}: may be missing now"));
                        }
                        _ => {}
                    }
                }
            }
        }
        if direction == Direction::Request {
            let new = fields(&now["properties"])
                .filter(|(name, _)| then["properties"].get(name).is_none() && requires(now, name));
            breaks.extend(new.map(|(name, _)| format!("{at}.{name}: is new and required")));
        }
        breaks
    }
}

/// The schemas of which a value has to fit one, each with one type at most.
fn alternatives(document: &Value, schema: &Value) -> Vec<Value> {
    let schema = resolved(document, schema);
    if let Some(parts) = schema["allOf"].as_array() {
        return alternatives(document, &merged(document, schema, parts));
    }
    let choices = ["oneOf", "anyOf"].into_iter();
    if let Some(choices) = choices.filter_map(|key| schema[key].as_array()).next() {
        let all = choices.iter().flat_map(|one| alternatives(document, one));
        return all.collect();
    }
    let Some(types) = schema["type"].as_array() else {
        return vec![schema.clone()];
    };
    let with = |one: &Value| {
        if one == "null" {
            return json!({ "type": "null" });
        }
        let mut schema = schema.clone();
        schema["type"] = one.clone();
        schema
    };
    types.iter().map(with).collect()
}

/// A schema of `allOf` as one that says the same without.
fn merged(document: &Value, schema: &Value, parts: &[Value]) -> Value {
    let mut whole = schema.clone();
    whole.as_object_mut().unwrap().remove("allOf");
    for part in parts {
        let part = resolved(document, part);
        for (key, value) in fields(part) {
            match (&mut whole[key], value) {
                (Value::Object(there), Value::Object(more)) => there.extend(more.clone()),
                (Value::Array(there), Value::Array(more)) => there.extend(more.iter().cloned()),
                (there, more) => *there = more.clone(),
            }
        }
    }
    whole
}

/// Whether values of the type `then` are still fine, or still come; without a type it may be any.
fn fits(direction: Direction, then: &Value, now: &Value) -> bool {
    let (narrow, wide) = match direction {
        Direction::Request => (then, now),
        Direction::Response => (now, then),
    };
    narrow == wide || wide.is_null() || (narrow == "integer" && wide == "number")
}

fn types(alternatives: &[Value]) -> String {
    let names = alternatives.iter();
    let names = names.map(|one| one["type"].as_str().unwrap_or("anything"));
    let names: BTreeSet<_> = names.collect();
    names.into_iter().collect::<Vec<_>>().join(" or ")
}

fn requires(schema: &Value, name: &str) -> bool {
    let required = schema["required"].as_array();
    required.is_some_and(|names| names.iter().any(|one| one == name))
}

/// Which values there are, where a schema lists them.
fn values(schema: &Value) -> Option<Vec<Value>> {
    let only = schema.get("const").map(|one| vec![one.clone()]);
    only.or_else(|| schema["enum"].as_array().cloned())
}

/// What differs in the values that are listed, and in how they are written.
fn in_values(direction: Direction, at: &str, then: &Value, now: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    match (values(then), values(now)) {
        (Some(before), Some(after)) => {
            let gone = before.iter().filter(|one| !after.contains(one));
            breaks.extend(gone.map(|one| format!("{at}: the value {one} is gone")));
        }
        (None, Some(after)) if direction == Direction::Request => {
            breaks.push(format!("{at}: has to be one of {}", json!(after)));
        }
        _ => {}
    }
    for key in ["format", "pattern"] {
        let before = &then[key];
        let after = &now[key];
        let size = |format: &Value| NUMBERS.iter().position(|one| format == one);
        let narrower = match (direction, size(before), size(after)) {
            (Direction::Request, Some(before), Some(after)) => after < before,
            // A number is a number in JSON.
            (Direction::Response, Some(_), _) | (_, None, Some(_)) => false,
            (Direction::Request, ..) => !after.is_null() && after != before,
            (Direction::Response, ..) => !before.is_null() && after != before,
        };
        if narrower {
            breaks.push(format!("{at}: the {key} was {before}, is {after}"));
        }
    }
    breaks
}

/// What differs in how much may be sent, and in what is meant where nothing is.
fn in_limits(at: &str, then: &Value, now: &Value) -> Vec<String> {
    let mut breaks = Vec::new();
    for (key, larger_allows_more) in LIMITS {
        let before = then[key].as_f64();
        let after = now[key].as_f64();
        let narrower = match (before, after) {
            (_, None) => false,
            (None, Some(_)) => true,
            (Some(before), Some(after)) if larger_allows_more => after < before,
            (Some(before), Some(after)) => after > before,
        };
        if narrower {
            breaks.push(format!(
                "{at}: the {key} was {}, is {}",
                then[key], now[key]
            ));
        }
    }
    if let (Some(before), Some(after)) = (then.get("default"), now.get("default"))
        && before != after
    {
        breaks.push(format!("{at}: the default was {before}, is {after}"));
    }
    breaks
}
