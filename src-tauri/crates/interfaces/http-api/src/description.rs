//! Makes the OpenAPI description, and tests that the committed one is current. To what the handlers declare, it adds
//! what follows from the kind of each operation: who may use it, how it can fail, which bodies are binary, and
//! examples.

mod examples;

use std::fs;

use axum::http::{Method, StatusCode};
use kinfolio_api_types::access::ScopeBody;
use kinfolio_api_types::{Problem, event};
use kinfolio_http_access::policy::Route;
use kinfolio_library::access::Scope;
use serde_json::{Value, json};
use utoipa::OpenApi;

use crate::routes;

const COMMITTED: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../../../ui/src/generated/openapi.json"
);

/// With this variable, the test writes the file.
const UPDATE: &str = "KINFOLIO_UPDATE_OPENAPI";

#[test]
fn the_committed_description_is_current() {
    let current = format!("{:#}\n", complete());
    if kinfolio_environment::text_variable(UPDATE).is_some() {
        fs::write(COMMITTED, &current).unwrap();
    }
    assert!(
        fs::read_to_string(COMMITTED).unwrap() == current,
        "ui/src/generated/openapi.json is stale: run this test with {UPDATE}=1, then `npm --prefix ui run generate`"
    );
}

#[test]
fn each_handler_describes_the_route_that_leads_to_it() {
    let paths = &complete()["paths"];
    for (Route { method, path, .. }, handler) in routes::ROUTES.iter().zip(routes::HANDLERS) {
        let operation = &paths[path][method.as_str().to_lowercase()];
        assert_eq!(operation["operationId"], *handler, "{method} {path}");
    }
}

/// What belongs to no single route.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Kinfolio",
        description = "The API of a household's photo library. Errors are RFC 9457 problems.",
        license(name = "MIT OR Apache-2.0", identifier = "MIT OR Apache-2.0")
    ),
    components(
        schemas(
            Problem,
            event::BlockEvent,
            event::DevicesEvent,
            event::PhotosEvent,
            event::StaleEvent
        ),
        responses(Problem)
    )
)]
struct General;

fn complete() -> Value {
    let declared = General::openapi().merge_from(routes::Handlers::openapi());
    let mut all = serde_json::to_value(declared).unwrap_or_default();
    all["components"]["securitySchemes"] = json!({
        "token": {
            "type": "http",
            "scheme": "bearer",
            "description": "The token in the library's file `api-token`, or a named token. Each operation names the \
                lowest scope for it: `phone`, `metrics`, `read`, `add`, `edit` or `admin`.",
        },
        "session": {
            "type": "apiKey",
            "in": "cookie",
            "name": "kinfolio_session",
            "description": "What `POST /api/v1/session` sets. Its name ends with the beginning of the device's id, and \
                begins with `__Host-` over HTTPS.",
        },
    });
    for route in routes::ROUTES {
        let operation = &mut all["paths"][route.path][route.method.as_str().to_lowercase()];
        complete_operation(route, operation);
    }
    all
}

fn complete_operation(route: &Route, operation: &mut Value) {
    let needed = route.audience.scope();
    operation["security"] = match needed.map(ScopeBody::from) {
        Some(scope) => json!([{ "token": [scope] }, { "session": [scope] }]),
        None => json!([]),
    };
    for status in failures(&route.method, route.path, operation, needed) {
        let response = &mut operation["responses"][status.as_str()];
        if response.is_null() {
            *response = json!({ "$ref": "#/components/responses/Problem" });
        }
    }
    // Any other error, such as a full disk, has the same form.
    operation["responses"]["default"] = json!({ "$ref": "#/components/responses/Problem" });
    for response in operation["responses"]
        .as_object_mut()
        .into_iter()
        .flat_map(|all| all.values_mut())
    {
        declare_binary(response);
    }
    if let Some(body) = operation.get_mut("requestBody") {
        declare_binary(body);
    }
    examples::add(route.path, operation);
}

/// The statuses with which an operation can fail.
fn failures(
    method: &Method,
    route: &str,
    operation: &Value,
    needed: Option<Scope>,
) -> Vec<StatusCode> {
    let writes = !method.is_safe();
    let is_api = route.starts_with("/api/");
    let has_path = route.contains('{');
    let has_body = operation.get("requestBody").is_some();
    let parameters = operation["parameters"]
        .as_array()
        .map(Vec::as_slice)
        .unwrap_or_default();
    let is_file = route.starts_with("/api/v1/photos/") || route.starts_with("/api/v1/ledger/proof");
    let takes_range = parameters.iter().any(|one| one["name"] == "Range");
    let rules = [
        // Every read of the API takes `consistent`.
        (
            StatusCode::BAD_REQUEST,
            is_api && *method != Method::OPTIONS,
        ),
        (StatusCode::UNAUTHORIZED, needed.is_some()),
        (StatusCode::FORBIDDEN, needed.is_some() || writes),
        (StatusCode::NOT_FOUND, has_path || has_body || is_file),
        (
            StatusCode::CONFLICT,
            needed.is_some() && (writes || is_file || route.ends_with("/undo")),
        ),
        (StatusCode::PAYLOAD_TOO_LARGE, has_body),
        (StatusCode::UNSUPPORTED_MEDIA_TYPE, has_body),
        (StatusCode::RANGE_NOT_SATISFIABLE, takes_range),
        (StatusCode::UNPROCESSABLE_ENTITY, has_body),
        (
            StatusCode::INTERNAL_SERVER_ERROR,
            is_api || needed.is_some(),
        ),
        (StatusCode::SERVICE_UNAVAILABLE, is_api || needed.is_some()),
        (StatusCode::INSUFFICIENT_STORAGE, writes || is_file),
    ];
    rules
        .into_iter()
        .filter_map(|(status, applies)| applies.then_some(status))
        .collect()
}

/// The handlers declare bytes as `Vec<u8>`, which would mean a JSON array of numbers.
fn declare_binary(holder: &mut Value) {
    let Some(content) = holder.get_mut("content").and_then(Value::as_object_mut) else {
        return;
    };
    for (kind, media) in content {
        if !kind.ends_with("json") && media["schema"]["type"] == "array" {
            media["schema"] = json!({ "type": "string", "format": "binary" });
        }
    }
}
