//! Completes the OpenAPI description with what follows from the kind of each operation: who may use it, how it can
//! fail, which bodies are binary, and examples.

mod examples;

use axum::http::{Method, StatusCode};
use kinfolio_api_types::access::ScopeBody;
use kinfolio_library::access::Scope;
use serde_json::{Value, json};

use crate::access::policy;

/// The complete description, from the one that the handlers declare.
pub(crate) fn complete(declared: &utoipa::openapi::OpenApi) -> Value {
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
    for (route, item) in all["paths"].as_object_mut().into_iter().flatten() {
        for (method, operation) in item.as_object_mut().into_iter().flatten() {
            if let Ok(method) = method.to_uppercase().parse() {
                complete_operation(&method, route, operation);
            }
        }
    }
    all
}

fn complete_operation(method: &Method, route: &str, operation: &mut Value) {
    let needed = policy::needed(method, Some(route), route);
    operation["security"] = match needed.map(ScopeBody::from) {
        Some(scope) => json!([{ "token": [scope] }, { "session": [scope] }]),
        None => json!([]),
    };
    for status in failures(method, route, operation, needed) {
        let response = &mut operation["responses"][status.as_str()];
        if response.is_null() {
            *response = json!({ "$ref": "#/components/responses/Problem" });
        }
    }
    // The first release declared only this.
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
    examples::add(route, operation);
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
