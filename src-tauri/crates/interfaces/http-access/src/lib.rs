//! Access control: tokens and sessions over the network. Local access needs none, but requests from other web pages
//! are refused.

pub mod client;
pub mod cookie;
pub mod phones;
pub mod policy;
pub mod throttle;

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::ScopeBody;
use kinfolio_library::Library;
use kinfolio_library::access::{self, AccessError, Grant, Scope, sessions, tokens};
use kinfolio_library::phones::{Sender, are_allowed};

use client::{Client, TrustedProxy};
use policy::{Elsewhere, Route};
use throttle::Throttle;

/// Checks the credentials of the requests to one router. All its protocols share it, so that wrong tokens count
/// together.
pub struct Guard {
    library: Library,
    access: Access,
    routes: &'static [Route],
    throttle: Throttle,
}

impl Guard {
    /// A guard that knows the tokens and sessions of `library`, and who may use the API's `routes`.
    pub fn new(library: &Library, access: Access, routes: &'static [Route]) -> Arc<Self> {
        Arc::new(Self {
            library: library.without_hidden(),
            access,
            routes,
            throttle: Throttle::default(),
        })
    }

    /// Whether its router is for the window or for commands on this machine.
    pub fn is_local(&self) -> bool {
        matches!(self.access, Access::Local)
    }

    /// What slows down guessing, for the routes that check a password or a code.
    pub fn throttle(&self) -> &Throttle {
        &self.throttle
    }

    /// What a token allows. Wrong ones are logged and answered late.
    pub async fn check_token(&self, client: &Client, token: &str) -> Result<Grant, Problem> {
        match access::check_token(self.library.access(), token) {
            Ok(grant) => {
                client.expect_secure()?;
                self.throttle.token_accepted(client.address);
                Ok(grant)
            }
            Err(AccessError::Library(error)) => Err(error.into()),
            Err(error) => {
                let what = if tokens::is_named(token) {
                    "named token"
                } else {
                    "token"
                };
                tokio::time::sleep(self.throttle.token_refused(client.address, what)).await;
                Err(error.into())
            }
        }
    }

    /// The sender with a token. The window and the library's socket need none.
    pub async fn sender(&self, client: &Client, token: &str) -> Result<Sender, Problem> {
        let grant = match self.access {
            Access::Local => Grant::ADMIN,
            Access::Network { .. } => self.check_token(client, token).await?,
        };
        Ok(Sender::of(self.library.phones(), grant)?)
    }
}

/// How a router is reached, which determines the required credentials.
#[derive(Clone, Debug)]
pub enum Access {
    /// Over the network: needs a bearer token, or the session cookie that replaces it.
    Network {
        /// The proxies that may say where a request comes from.
        trusted_proxies: Vec<TrustedProxy>,
    },
    /// In this process or over the library's own socket: the operating system has already checked access.
    Local,
}

/// Origins of the app's own window.
const OWN_ORIGINS: [&str; 3] = [
    "kinfolio://localhost",
    "http://kinfolio.localhost",
    "https://kinfolio.localhost",
];

/// How a request was authenticated. [`check`] stores it for the handlers. It has no `Debug`, because it has secrets.
#[derive(Clone)]
pub enum Caller {
    /// The app's own window, this process or the library's own socket. TCP requests never count as local, because a
    /// proxy on this machine can forward requests from anywhere.
    Local,
    /// Over the network, with this token.
    Token(Arc<str>, Grant),
    /// Over the network, with this session of a browser that signed in earlier.
    Session(Arc<str>, Grant),
    /// Over the network without credentials, for routes that need none.
    Stranger,
}

impl Caller {
    /// Whether the request comes from the window or a command on this machine.
    pub fn is_local(&self) -> bool {
        matches!(self, Self::Local)
    }

    /// What the caller may do; `None` for a stranger.
    pub fn grant(&self) -> Option<Grant> {
        match self {
            Self::Local => Some(Grant::ADMIN),
            Self::Token(_, grant) | Self::Session(_, grant) => Some(*grant),
            Self::Stranger => None,
        }
    }

    /// Whether the caller may see the paths of files that are not in the library.
    pub fn is_admin(&self) -> bool {
        self.grant()
            .is_some_and(|grant| grant.scope.allows(Scope::Admin))
    }

    /// Whether the caller has the token of a phone of either kind, or a session that comes from one.
    pub fn is_phone(&self) -> bool {
        self.grant().is_some_and(|grant| grant.scope.is_phone())
    }

    /// Whether the credentials are still valid, for responses that last.
    pub fn is_valid(&self, library: &Library) -> bool {
        match self {
            _ if self.is_phone() && !are_allowed(library.core()) => false,
            Self::Local | Self::Stranger => true,
            Self::Token(token, _) => access::check_token(library.access(), token).is_ok(),
            Self::Session(session, _) => sessions::check(library.access(), session).is_ok(),
        }
    }

    /// Accepts only local requests.
    pub fn expect_local(&self, Elsewhere { code, detail }: Elsewhere) -> Result<(), Problem> {
        match self {
            Self::Local => Ok(()),
            _ => Err(Problem::new(StatusCode::FORBIDDEN, code, detail)),
        }
    }

    /// Accepts only local requests and those that include the token. A signed-in browser is not enough for actions
    /// that can expose the whole library.
    pub fn expect_token(&self) -> Result<(), Problem> {
        match self {
            Self::Local | Self::Token(..) => Ok(()),
            Self::Session(..) | Self::Stranger => Err(Problem::new(
                StatusCode::FORBIDDEN,
                "token_needed_again",
                "this can expose the whole library, so being signed in is not enough: send the request again with \
                `Authorization: Bearer TOKEN`",
            )),
        }
    }
}

/// Passes a request on, or returns an error.
pub async fn check(State(guard): State<Arc<Guard>>, request: Request, next: Next) -> Response {
    let (mut request, body) = request.into_parts();
    let (client, caller) = match &guard.access {
        Access::Local => (
            Client::LOCAL,
            check_local(&request.headers).map(|()| Caller::Local),
        ),
        Access::Network { trusted_proxies } => {
            let client = Client::of(request.extensions.get(), &request.headers, trusted_proxies);
            tracing::Span::current().record("client.ip", tracing::field::display(client.address));
            let caller = check_network(&guard, &client, &request).await;
            (client, caller)
        }
    };
    match caller {
        Ok(caller) => {
            request.extensions.insert(caller);
            request.extensions.insert(client);
            next.run(Request::from_parts(request, body)).await
        }
        Err(problem) => problem.into_response(),
    }
}

/// The same for a window without a library.
pub async fn check_window(mut request: Request, next: Next) -> Result<Response, Problem> {
    check_local(request.headers())?;
    request.extensions_mut().insert(Caller::Local);
    Ok(next.run(request).await)
}

fn check_local(headers: &HeaderMap) -> Result<(), Problem> {
    match text(headers, header::ORIGIN) {
        None => Ok(()),
        Some(origin) if OWN_ORIGINS.contains(&origin) => Ok(()),
        Some(origin) => Err(foreign(origin)),
    }
}

async fn check_network(guard: &Guard, client: &Client, request: &Parts) -> Result<Caller, Problem> {
    let headers = &request.headers;
    expect_own_origin(client, &request.method, headers)?;
    let audience = policy::audience(guard.routes, request);
    if audience.scope().is_none() {
        return Ok(Caller::Stranger);
    }
    let (caller, grant) = if let Some(token) = bearer(headers) {
        let grant = guard.check_token(client, token).await?;
        (Caller::Token(token.into(), grant), grant)
    } else if let Some(session) = cookie::read(&guard.library, client, headers) {
        let grant = sessions::check(guard.library.access(), session)?;
        client.expect_secure()?;
        (Caller::Session(session.into(), grant), grant)
    } else {
        return Err(policy::no_credentials());
    };
    audience.admit(&caller)?;
    if caller.is_phone() {
        Sender::of(guard.library.phones(), grant)?;
    }
    Ok(caller)
}

/// Refuses changes that another site's page asks for.
pub fn expect_own_origin(
    client: &Client,
    method: &Method,
    headers: &HeaderMap,
) -> Result<(), Problem> {
    let reads = matches!(*method, Method::GET | Method::HEAD | Method::OPTIONS);
    match text(headers, header::ORIGIN) {
        Some(origin) if !reads && !client.is_own_origin(origin) => Err(foreign(origin)),
        _ => Ok(()),
    }
}

/// Refuses a grant whose scope is too low.
pub fn expect_scope(grant: Grant, needed: Scope) -> Result<(), Problem> {
    if !grant.scope.allows(needed) {
        let needed = ScopeBody::from(needed);
        let given = ScopeBody::from(grant.scope);
        let detail = format!(
            "this needs the scope {needed}, and you have the scope {given}: use a token with the scope {needed}"
        );
        return Err(Problem::new(
            StatusCode::FORBIDDEN,
            "insufficient_scope",
            detail,
        ));
    }
    Ok(())
}

/// The token in the header `Authorization`.
pub fn bearer(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = text(headers, header::AUTHORIZATION)?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

fn text(headers: &HeaderMap, name: header::HeaderName) -> Option<&str> {
    headers
        .get(name)
        .map(|value| value.to_str().unwrap_or("(unreadable)"))
}

fn foreign(origin: &str) -> Problem {
    let detail = format!(
        "the page at {origin} is not allowed to use this library: open Kinfolio at its own address"
    );
    Problem::new(StatusCode::FORBIDDEN, "foreign_origin", detail)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn local_endpoints_reject_foreign_origins() {
        let check = |origin: Option<&'static str>, open: bool| {
            let mut headers = HeaderMap::new();
            if let Some(origin) = origin {
                headers.insert(header::ORIGIN, origin.parse().unwrap());
            }
            assert_eq!(check_local(&headers).is_ok(), open, "{origin:?}");
        };
        check(None, true);
        check(Some("kinfolio://localhost"), true);
        check(Some("https://example.org"), false);
        check(Some("null"), false);
        check(Some("http://localhost:8787"), false);
    }
}
