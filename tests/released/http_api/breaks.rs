//! What a program that was written for one OpenAPI document no longer finds in a later one.

mod tests;

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::schemas::{Direction, Schemas};

const METHODS: [&str; 8] = [
    "get", "put", "post", "delete", "options", "head", "patch", "trace",
];

/// Every break, each with the path to it: `PATCH /photos/{id} request.caption: is gone`.
pub fn between(released: &Value, today: &Value) -> Vec<String> {
    let schemas = Schemas::new(released, today);
    let mut breaks = in_shared_responses(&schemas);
    for (path, then) in fields(&released["paths"]) {
        let Some(now) = today["paths"].get(path) else {
            breaks.push(format!("{path}: is gone"));
            continue;
        };
        for method in METHODS {
            let at = format!("{} {path}", method.to_uppercase());
            match (then.get(method), now.get(method)) {
                (Some(_), None) => breaks.push(format!("{at}: is gone")),
                (Some(before), Some(after)) => {
                    // Parameters may stand at the path, for all of its methods.
                    let before = Operation::new(released, then, before);
                    let after = Operation::new(today, now, after);
                    breaks.extend(in_parameters(&schemas, &at, &before, &after));
                    breaks.extend(in_request(&schemas, &at, &before, &after));
                    breaks.extend(in_responses(&schemas, &at, &before, &after));
                }
                (None, _) => {}
            }
        }
    }
    breaks
}

/// What differs in responses that have a name: many routes give them, and each break is named once.
fn in_shared_responses(schemas: &Schemas<'_>) -> Vec<String> {
    let mut breaks = Vec::new();
    for (name, then) in fields(&schemas.released["components"]["responses"]) {
        // Where it is gone, the routes that gave it have another one.
        if let Some(now) = schemas.today["components"]["responses"].get(name) {
            breaks.extend(in_content(schemas, Direction::Response, name, then, now));
        }
    }
    breaks
}

/// A method of a path, with what it refers to.
struct Operation<'a> {
    document: &'a Value,
    parameters: Vec<&'a Value>,
    body: &'a Value,
    responses: &'a Value,
}

impl<'a> Operation<'a> {
    fn new(document: &'a Value, path: &'a Value, operation: &'a Value) -> Self {
        let at = [&operation["parameters"], &path["parameters"]];
        let all = at.into_iter().filter_map(Value::as_array).flatten();
        Self {
            document,
            parameters: all.map(|one| resolved(document, one)).collect(),
            body: resolved(document, &operation["requestBody"]),
            responses: &operation["responses"],
        }
    }

    fn parameter(&self, like: &Value) -> Option<&'a Value> {
        let same = |one: &&&Value| one["name"] == like["name"] && one["in"] == like["in"];
        self.parameters.iter().find(same).copied()
    }
}

fn in_parameters(
    schemas: &Schemas<'_>,
    at: &str,
    before: &Operation<'_>,
    after: &Operation<'_>,
) -> Vec<String> {
    let mut breaks = Vec::new();
    let place = |one: &Value| {
        let words = ["in", "name"].map(|key| one[key].as_str().unwrap_or_default());
        format!("{at} {} parameter {}", words[0], words[1])
    };
    for then in &before.parameters {
        let at = place(then);
        let Some(now) = after.parameter(then) else {
            breaks.push(format!("{at}: is gone"));
            continue;
        };
        if now["required"] == true && then["required"] != true {
            breaks.push(format!("{at}: is required now"));
        }
        let then = &then["schema"];
        let now = &now["schema"];
        breaks.extend(schemas.breaks(Direction::Request, &at, then, now));
    }
    let new = after.parameters.iter();
    let new = new.filter(|one| one["required"] == true && before.parameter(one).is_none());
    breaks.extend(new.map(|one| format!("{}: is new and required", place(one))));
    breaks
}

fn in_request(
    schemas: &Schemas<'_>,
    at: &str,
    before: &Operation<'_>,
    after: &Operation<'_>,
) -> Vec<String> {
    let at = format!("{at} request");
    if after.body["required"] == true && before.body["required"] != true {
        return vec![format!("{at}: is required now")];
    }
    in_content(schemas, Direction::Request, &at, before.body, after.body)
}

fn in_responses(
    schemas: &Schemas<'_>,
    at: &str,
    before: &Operation<'_>,
    after: &Operation<'_>,
) -> Vec<String> {
    let mut breaks = Vec::new();
    for (status, then) in fields(before.responses) {
        let at = format!("{at} {status}");
        let Some(now) = after.responses.get(status) else {
            breaks.push(format!("{at}: is gone"));
            continue;
        };
        let is_shared = then["$ref"].is_string() && then["$ref"] == now["$ref"];
        if is_shared {
            continue;
        }
        let then = resolved(before.document, then);
        let now = resolved(after.document, now);
        breaks.extend(in_content(schemas, Direction::Response, &at, then, now));
    }
    breaks
}

/// What differs in a body, for each of its media types.
fn in_content(
    schemas: &Schemas<'_>,
    direction: Direction,
    at: &str,
    then: &Value,
    now: &Value,
) -> Vec<String> {
    let mut breaks = Vec::new();
    for (media_type, before) in fields(&then["content"]) {
        match now["content"].get(media_type) {
            None => breaks.push(format!("{at}: is no longer {media_type}")),
            Some(after) => {
                let before = &before["schema"];
                let after = &after["schema"];
                breaks.extend(schemas.breaks(direction, at, before, after));
            }
        }
    }
    breaks
}

/// What a value refers to, where it is a reference.
pub fn resolved<'a>(document: &'a Value, mut value: &'a Value) -> &'a Value {
    let mut met = BTreeSet::new();
    while let Some(reference) = value["$ref"].as_str() {
        assert!(met.insert(reference), "{reference} leads to itself");
        let pointer = reference.trim_start_matches('#');
        let found = document.pointer(pointer);
        value = found.unwrap_or_else(|| panic!("{reference} leads nowhere"));
    }
    value
}

/// The fields of an object; none of anything else.
pub fn fields(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}
