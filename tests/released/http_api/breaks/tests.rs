//! Small documents, each with one change.

use serde_json::{Value, json};

use super::between;

/// A document in which a photo is read and changed; the schemas refer to each other in each way that
/// there is.
fn document() -> Value {
    json!({
        "paths": { "/photos/{id}": {
            "parameters": [{ "name": "id", "in": "path", "required": true, "schema": { "type": "string" } }],
            "get": {
                "parameters": [{ "name": "size", "in": "query", "schema": { "type": "integer", "maximum": 9 } }],
                "responses": {
                    "200": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Photo" } } } },
                    "404": { "$ref": "#/components/responses/Problem" }
                }
            },
            "patch": {
                "requestBody": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Change" } } } },
                "responses": { "204": {} }
            }
        } },
        "components": {
            "responses": { "Problem": { "content": { "application/json": { "schema": {
                "type": "object", "required": ["code"],
                "properties": { "code": { "type": "string", "enum": ["not_found", "gone"] } }
            } } } } },
            "schemas": {
                "Photo": {
                    "allOf": [{ "$ref": "#/components/schemas/File" }, {
                        "type": "object", "required": ["tags"],
                        "properties": {
                            "tags": { "type": "array", "items": { "type": "string" } },
                            "best": { "oneOf": [{ "type": "null" }, { "$ref": "#/components/schemas/Photo" }] },
                            "fields": { "type": "object", "additionalProperties": { "type": "number" } }
                        }
                    }]
                },
                "File": {
                    "type": "object", "required": ["name"],
                    "properties": { "name": { "type": "string" }, "taken": { "type": ["string", "null"], "format": "date-time" } }
                },
                "Change": {
                    "type": "object", "additionalProperties": false, "required": ["rating"],
                    "properties": { "rating": { "type": "integer", "minimum": 0 }, "role": { "type": "string", "enum": ["voter", "observer"] } }
                }
            }
        }
    })
}

/// The breaks after what is at `pointer` was replaced by `value`, or taken away by `null`.
fn after(pointer: &str, value: Value) -> Vec<String> {
    let mut today = document();
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    let parent = today.pointer_mut(parent).unwrap().as_object_mut().unwrap();
    let name = name.replace("~1", "/");
    match value {
        Value::Null => drop(parent.remove(&name).unwrap()),
        value => drop(parent.insert(name, value)),
    }
    between(&document(), &today)
}

const PHOTO: &str = "/components/schemas/Photo/allOf/1/properties";
const FILE: &str = "/components/schemas/File";
const CHANGE: &str = "/components/schemas/Change";
const PATH: &str = "/paths/~1photos~1{id}";

#[test]
fn additions_are_not_breaking_changes() {
    let none = [""; 0];
    assert_eq!(between(&document(), &document()), none);
    let text = json!({ "type": "string" });
    let additions = [
        (
            "/paths/~1albums".to_owned(),
            json!({ "get": { "responses": {} } }),
        ),
        (format!("{PATH}/delete"), json!({ "responses": {} })),
        (format!("{PATH}/get/responses/304"), json!({})),
        (format!("{PHOTO}/album"), text.clone()),
        (format!("{CHANGE}/properties/caption"), text.clone()),
        (
            format!("{CHANGE}/properties/rating"),
            json!({ "type": ["number", "null"] }),
        ),
        (
            format!("{CHANGE}/properties/role/enum"),
            json!(["voter", "observer", "guest"]),
        ),
        (format!("{CHANGE}/required"), json!([])),
        (format!("{FILE}/properties/taken/type"), json!("string")),
        (
            format!("{PHOTO}/fields/additionalProperties/type"),
            json!("integer"),
        ),
    ];
    for (pointer, value) in additions {
        assert_eq!(after(&pointer, value), none, "{pointer}");
    }
}

#[test]
fn removed_or_newly_required_routes_parameters_and_responses_are_reported() {
    let needed = json!([{ "name": "id", "in": "path", "required": true, "schema": { "type": "string" } },
        { "name": "key", "in": "query", "required": true }]);
    let cases = [
        (PATH.to_owned(), Value::Null, vec!["/photos/{id}: is gone"]),
        (
            format!("{PATH}/patch"),
            Value::Null,
            vec!["PATCH /photos/{id}: is gone"],
        ),
        (
            format!("{PATH}/get/parameters"),
            json!([]),
            vec!["GET /photos/{id} query parameter size: is gone"],
        ),
        (
            format!("{PATH}/parameters"),
            needed,
            vec![
                "GET /photos/{id} query parameter key: is new and required",
                "PATCH /photos/{id} query parameter key: is new and required",
            ],
        ),
        (
            format!("{PATH}/patch/requestBody/required"),
            json!(true),
            vec!["PATCH /photos/{id} request: is required now"],
        ),
        (
            format!("{PATH}/patch/responses"),
            json!({ "200": {} }),
            vec!["PATCH /photos/{id} 204: is gone"],
        ),
        (
            format!("{PATH}/get/responses/404"),
            json!({ "content": { "text/plain": {} } }),
            vec!["GET /photos/{id} 404: is no longer application/json"],
        ),
        (
            "/components/responses/Problem/content/application~1json/schema/properties/code/enum"
                .to_owned(),
            json!(["not_found"]),
            vec![r#"Problem.code: the value "gone" is gone"#],
        ),
    ];
    for (pointer, value, expected) in cases {
        assert_eq!(after(&pointer, value), expected, "{pointer}");
    }
}

#[test]
fn removed_changed_or_newly_required_fields_are_reported() {
    let get = "GET /photos/{id} 200";
    let patch = "PATCH /photos/{id} request";
    let cases = [
        (
            format!("{PHOTO}/tags"),
            Value::Null,
            format!("{get}.tags: is gone"),
        ),
        (
            format!("{PHOTO}/tags/items/type"),
            json!("integer"),
            format!("{get}.tags[]: was string, is integer"),
        ),
        (
            format!("{PHOTO}/fields/additionalProperties/type"),
            json!("string"),
            format!("{get}.fields.*: was number, is string"),
        ),
        (
            format!("{FILE}/properties/name/type"),
            json!(["string", "null"]),
            format!("{get}.name: was string, is null or string"),
        ),
        (
            format!("{FILE}/properties/taken/format"),
            json!("date"),
            format!(r#"{get}.taken: the format was "date-time", is "date""#),
        ),
        (
            format!("{FILE}/required"),
            json!([]),
            format!("{get}.name: may be missing now"),
        ),
        (
            format!("{CHANGE}/required"),
            json!(["rating", "role"]),
            format!("{patch}.role: is required now"),
        ),
        (
            format!("{CHANGE}/properties/rating/minimum"),
            json!(1),
            format!("{patch}.rating: the minimum was 0, is 1"),
        ),
        (
            format!("{CHANGE}/properties/role/enum"),
            json!(["voter"]),
            format!(r#"{patch}.role: the value "observer" is gone"#),
        ),
    ];
    for (pointer, value, expected) in cases {
        assert_eq!(after(&pointer, value), [expected], "{pointer}");
    }
    let mut today = document();
    let change = today.pointer_mut(CHANGE).unwrap();
    change["properties"]["by"] = json!({ "type": "string" });
    change["required"] = json!(["rating", "by"]);
    assert_eq!(
        between(&document(), &today),
        [format!("{patch}.by: is new and required")]
    );
}
