//! Which scope each route needs. The guard, the API's description and the list for the pages all ask here.

use axum::http::Method;
use kinfolio_library::access::Scope;

use crate::Caller;

const PREFIX: &str = "/api/v1/";

/// Routes that only an admin may even read, by their beginning.
const ADMIN_ONLY: [&str; 15] = [
    "damaged-files",
    "household/theft",
    "checks",
    "backup/disks",
    "backup/folder",
    "backup/paused-access",
    "phones",
    "in-place",
    "watched",
    "cards",
    "tokens",
    "webhooks",
    "invitations",
    "exports",
    "household/recovery-key",
];

/// The scope of requests that do more than `GET`. A route that is not listed needs an admin.
const WRITES: [(Scope, &[&str]); 3] = [
    (
        // These change nothing that people recorded.
        Scope::Read,
        &[
            "names",
            "downloads",
            "photo-list",
            "upload-counts",
            "purge/preview",
            "photos/{id}/video",
            "session/codes",
            "certificate-check",
        ],
    ),
    (Scope::Add, &["files", "upload-plan", "upload-details"]),
    (
        Scope::Edit,
        &[
            "photos/{id}",
            "photos/{id}/versions",
            "edits",
            "archives",
            "shift",
            "rotate",
            "undo",
            "redo",
            "hidden/unlock",
            "hidden/lock",
            "alike/keep",
            "tidy",
            "deleted-files",
            "tags",
            "tags/{name}",
            "albums",
            "albums/{name}",
            "albums/{name}/settings",
            "albums/{name}/reorder",
            "links",
            "links/{id}",
            "cloud-links",
            "cloud-links/estimate",
            "tv-shows",
            "tv-shows/{id}",
            "people",
            "people/{name}",
            "people/{name}/birthday",
            "face-decisions",
            "fields",
            "fields/{name}",
            "own-places",
            "own-places/{name}",
            "searches",
            "searches/{name}",
            "ledger/entries",
        ],
    ),
];

/// Whether a request is only for the machine that holds the library. Its handler says why.
fn is_local_only(method: &Method, route: &str) -> bool {
    let starts = |starts: &[&str]| starts.iter().any(|start| route.starts_with(start));
    starts(&[
        "cards",
        "checks",
        "file-list",
        "exports",
        "household/recovery-key",
        "in-place/{id}/choose",
        "in-place/{id}/get-back",
        "damaged-files/get-back",
    ]) || starts(&["watched", "import"]) && method != Method::GET
}

/// Whether a caller may send a request to the route with this pattern.
pub fn allows(caller: &Caller, method: &Method, route: &str) -> bool {
    let short = route.strip_prefix(PREFIX).unwrap_or(route);
    let scope = caller.grant().map(|grant| grant.scope);
    let has_scope = needed(method, Some(route), route)
        .is_none_or(|needed| scope.is_some_and(|own| own.allows(needed)));
    let is_for_others = is_local_only(method, short) && !caller.is_local()
        || short.starts_with("hidden/") && caller.is_phone();
    has_scope && !is_for_others
}

/// Whether a path belongs to WebDAV or Immich's protocol. These carry tokens in ways of their own, and check them.
pub(crate) fn is_of_other_protocol(path: &str) -> bool {
    let is_immich = (path.starts_with("/api/") && !path.starts_with("/api/v1"))
        || path == "/.well-known/immich";
    is_immich || path == "/dav" || path.starts_with("/dav/")
}

/// The lowest scope for a request; `None` if it needs no credentials. `route` is the pattern that `path` has matched.
pub fn needed(method: &Method, route: Option<&str>, path: &str) -> Option<Scope> {
    // Also without a route: a 401 for a feature that Kinfolio lacks would sign the Immich app out.
    if is_of_other_protocol(route.unwrap_or(path)) {
        return None;
    }
    let Some(route) = route.and_then(|route| route.strip_prefix(PREFIX)) else {
        // Any credentials will do for these. Everything else is the UI and the probes.
        let is_guarded = |start: &&str| {
            let rest = path.strip_prefix(start);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        let guarded = ["/api", "/docs", "/metrics", "/openapi.json"];
        return guarded.iter().any(is_guarded).then_some(Scope::Metrics);
    };
    let reads = matches!(*method, Method::GET | Method::HEAD);
    Some(match route {
        "session" if matches!(*method, Method::POST | Method::DELETE) => return None,
        "uploads" if method == Method::OPTIONS => return None,
        // These check a link themselves.
        _ if route.starts_with("visits") => return None,
        // These check the ticket of a TV themselves.
        "tv" | "tv/photos/{id}" => return None,
        "session" => Scope::Metrics,
        "held-changes" | "tv-shows" => Scope::Edit,
        "uploads" | "uploads/{id}" | "phone" | "phone/known" | "phone/uploads" | "phone/safety" => {
            Scope::Phone
        }
        _ if ADMIN_ONLY.iter().any(|start| route.starts_with(start)) => Scope::Admin,
        _ if reads => Scope::Read,
        _ => {
            let listed = WRITES.iter().find(|(_, routes)| routes.contains(&route));
            listed.map_or(Scope::Admin, |(scope, _)| *scope)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_without_a_route_are_public_except_under_the_api() {
        for path in ["/", "/assets/index.js", "/apiary"] {
            assert_eq!(needed(&Method::GET, None, path), None, "{path}");
        }
        for path in [
            "/api",
            "/api/v1/nothing",
            "/docs/",
            "/metrics",
            "/openapi.json",
        ] {
            assert_eq!(
                needed(&Method::GET, None, path),
                Some(Scope::Metrics),
                "{path}"
            );
        }
    }

    #[test]
    fn every_listed_route_exists() {
        let description = include_str!("../../../../../ui/src/generated/openapi.json");
        let description: serde_json::Value = serde_json::from_str(description).unwrap();
        let paths = &description["paths"];
        for route in WRITES
            .iter()
            .flat_map(|(_, routes)| *routes)
            .chain(&ADMIN_ONLY)
        {
            assert!(paths.get(format!("{PREFIX}{route}")).is_some(), "{route}");
        }
    }
}
