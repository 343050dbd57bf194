//! The cookies that hold a browser's session, a phone's token, and the tickets of visitors and TVs.

use axum::http::HeaderMap;
use cookie::time::Duration;
use cookie::{Cookie, CookieBuilder, SameSite};
use kinfolio_http_server::cookies;
use kinfolio_library::access::sessions;
use kinfolio_library::links::LinkId;
use kinfolio_library::{Library, phones};

use super::client::Client;

const TICKET: &str = "kinfolio_visit";
const TV_TICKET: &str = "kinfolio_tv";

/// The longest time for which Chromium keeps a cookie. Each use of the app begins it again.
const PHONE_LIFETIME: Duration = Duration::days(400);

/// Browsers send cookies to every port of a host, so the name tells libraries apart. With `__Host-`, no page without
/// TLS can set it.
fn name(library: &Library, client: &Client) -> String {
    let prefix = if client.is_https { "__Host-" } else { "" };
    format!(
        "{prefix}kinfolio_session_{}",
        hex::encode(&library.core().device().0[..4])
    )
}

/// The session in a request.
pub fn read<'a>(library: &Library, client: &Client, headers: &'a HeaderMap) -> Option<&'a str> {
    named(headers, &name(library, client))
}

/// It is the same on all devices of the household, because they answer to one host name.
fn phone_name(library: &Library) -> String {
    format!("__Host-{}", phones::host_name(library.core()))
}

/// The token of a family member's phone in a request.
pub fn read_phone<'a>(library: &Library, headers: &'a HeaderMap) -> Option<&'a str> {
    named(headers, &phone_name(library))
}

/// The `Set-Cookie` value for that token.
pub fn write_phone(library: &Library, token: &str) -> String {
    let name = phone_name(library);
    strict(&name, token, "/")
        .max_age(PHONE_LIFETIME)
        .secure(true)
        .to_string()
}

/// The ticket in a request. Browsers send only that of the link in the path.
pub fn read_ticket(headers: &HeaderMap) -> Option<&str> {
    named(headers, TICKET)
}

/// The `Set-Cookie` value for a ticket.
pub fn write_ticket(client: &Client, link: LinkId, ticket: &str) -> String {
    let path = format!("/api/v1/visits/{link}/");
    strict(TICKET, ticket, &path)
        .secure(client.is_https)
        .to_string()
}

/// The ticket of a TV in a request.
pub fn read_tv(headers: &HeaderMap) -> Option<&str> {
    named(headers, TV_TICKET)
}

/// The `Set-Cookie` value for that ticket.
pub fn write_tv(client: &Client, ticket: &str) -> String {
    strict(TV_TICKET, ticket, "/api/v1/tv")
        .secure(client.is_https)
        .to_string()
}

fn named<'a>(headers: &'a HeaderMap, wanted: &str) -> Option<&'a str> {
    cookies::named(headers, wanted).next()
}

/// A cookie that scripts cannot read, and that a browser does not send with a request from another site.
fn strict<'a>(name: &'a str, value: &'a str, path: &'a str) -> CookieBuilder<'a> {
    Cookie::build((name, value))
        .http_only(true)
        .same_site(SameSite::Strict)
        .path(path)
}

/// The `Set-Cookie` value for a session, or for deleting the cookie.
pub fn write(library: &Library, client: &Client, session: Option<&str>) -> String {
    let seconds = session.map_or(0, |_| sessions::LIFETIME.as_secs());
    strict(&name(library, client), session.unwrap_or_default(), "/")
        .max_age(Duration::seconds(seconds.cast_signed()))
        .secure(client.is_https)
        .to_string()
}
