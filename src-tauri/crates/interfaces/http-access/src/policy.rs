//! Who may send a request. Each route of the API names its [`Audience`] where it is declared. The guard, the port for
//! phones, the API's description and the list for the pages all go by that.

use axum::extract::MatchedPath;
use axum::http::request::Parts;
use axum::http::{Method, StatusCode};
use kinfolio_api_types::Problem;
use kinfolio_library::access::Scope;

use crate::{Caller, expect_scope};

/// Who may use a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// Callers without credentials. The handler checks a password or a link, or has nothing to hide.
    Anyone,
    /// The same, and also at the port for phones. For example, a TV asks for its code there.
    AnyoneAtHome,
    /// Callers with this scope, or with one that includes it.
    Scope(Scope),
    /// Callers with the scope `edit`, except phones.
    EditorsWithoutPhones,
    /// The window and the commands of the machine that holds the library.
    ThisMachine(Elsewhere),
}

/// What a caller on the network is told about something that works only on the library's machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Elsewhere {
    /// The problem's code.
    pub code: &'static str,
    /// The reason, and what to do instead.
    pub detail: &'static str,
}

impl Elsewhere {
    /// With the usual code.
    pub const fn new(detail: &'static str) -> Self {
        let code = "not_this_machine";
        Self { code, detail }
    }
}

impl Audience {
    /// The lowest scope that its callers have; `None` if they need no credentials.
    pub fn scope(self) -> Option<Scope> {
        match self {
            Self::Anyone | Self::AnyoneAtHome => None,
            Self::Scope(scope) => Some(scope),
            Self::EditorsWithoutPhones => Some(Scope::Edit),
            Self::ThisMachine(_) => Some(Scope::Admin),
        }
    }

    /// Refuses a caller that does not belong to it.
    pub fn admit(self, caller: &Caller) -> Result<(), Problem> {
        if let Some(needed) = self.scope() {
            expect_scope(caller.grant().ok_or_else(no_credentials)?, needed)?;
        }
        match self {
            Self::EditorsWithoutPhones if caller.is_phone() => Err(not_for_phones()),
            Self::ThisMachine(elsewhere) => caller.expect_local(elsewhere),
            _ => Ok(()),
        }
    }

    /// Whether the port for phones offers its routes to phones that only send photos.
    pub(crate) fn has_every_phone(self) -> bool {
        matches!(self, Self::AnyoneAtHome | Self::Scope(Scope::Phone))
    }
}

pub(crate) fn no_credentials() -> Problem {
    Problem::unauthorized(
        "this needs a token: send `Authorization: Bearer TOKEN` with the token in the library's file api-token, or \
        sign in",
    )
}

/// What a phone is told when it asks for hidden photos.
pub fn not_for_phones() -> Problem {
    let detail = "phones do not show hidden photos: open them on a PC";
    Problem::new(StatusCode::FORBIDDEN, "not_for_phones", detail)
}

/// A route of the API.
#[derive(Debug)]
pub struct Route {
    /// Its method. `GET` includes `HEAD`.
    pub method: Method,
    /// The pattern of its paths, such as `/api/v1/photos/{id}`.
    pub path: &'static str,
    /// Who may use it.
    pub audience: Audience,
}

/// Who may send a request, which the router has matched already.
pub(crate) fn audience(routes: &[Route], request: &Parts) -> Audience {
    let pattern = request.extensions.get().map(MatchedPath::as_str);
    let method = match &request.method {
        &Method::HEAD => &Method::GET,
        other => other,
    };
    let mut routes = routes.iter();
    match routes.find(|route| Some(route.path) == pattern && route.method == method) {
        Some(route) => route.audience,
        None => outside_the_api(request.uri.path()),
    }
}

/// The audience of a path that leads to no handler of the API.
fn outside_the_api(path: &str) -> Audience {
    // Also without a route: a 401 for a feature that Kinfolio lacks would sign the Immich app out.
    if is_of_other_protocol(path) {
        return Audience::Anyone;
    }
    let is_below = |start: &str| {
        let rest = path.strip_prefix(start);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    // These give the API's description, or say that it has no such route. Everything else is the UI.
    let guarded = ["/api", "/docs", "/metrics", "/openapi.json"];
    if guarded.into_iter().any(is_below) {
        Audience::Scope(Scope::Metrics)
    } else {
        Audience::Anyone
    }
}

/// Whether a path belongs to WebDAV or Immich's protocol. These carry tokens in ways of their own, and check them.
pub(crate) fn is_of_other_protocol(path: &str) -> bool {
    let is_immich = (path.starts_with("/api/") && !path.starts_with("/api/v1"))
        || path == "/.well-known/immich";
    is_immich || path == "/dav" || path.starts_with("/dav/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_without_a_route_are_public_except_under_the_api() {
        for path in ["/", "/assets/index.js", "/apiary"] {
            assert_eq!(outside_the_api(path), Audience::Anyone, "{path}");
        }
        for path in [
            "/api",
            "/api/v1/nothing",
            "/docs/",
            "/metrics",
            "/openapi.json",
        ] {
            let scope = outside_the_api(path).scope();
            assert_eq!(scope, Some(Scope::Metrics), "{path}");
        }
    }
}
