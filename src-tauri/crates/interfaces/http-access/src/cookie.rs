//! The cookies that hold a browser's session, a phone's token, and the tickets of visitors and TVs.

use axum::http::{HeaderMap, header};
use kinfolio_library::access::sessions;
use kinfolio_library::links::LinkId;
use kinfolio_library::{Library, phones};

use super::client::Client;

const TICKET: &str = "kinfolio_visit";
const TV_TICKET: &str = "kinfolio_tv";

/// The longest time for which Chromium keeps a cookie. Each use of the app begins it again.
const PHONE_SECONDS: u32 = 400 * 24 * 60 * 60;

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
    format!("{name}={token}; HttpOnly; SameSite=Strict; Path=/; Max-Age={PHONE_SECONDS}; Secure")
}

/// The ticket in a request. Browsers send only that of the link in the path.
pub fn read_ticket(headers: &HeaderMap) -> Option<&str> {
    named(headers, TICKET)
}

/// The `Set-Cookie` value for a ticket.
pub fn write_ticket(client: &Client, link: LinkId, ticket: &str) -> String {
    let secure = if client.is_https { "; Secure" } else { "" };
    format!("{TICKET}={ticket}; HttpOnly; SameSite=Strict; Path=/api/v1/visits/{link}/{secure}")
}

/// The ticket of a TV in a request.
pub fn read_tv(headers: &HeaderMap) -> Option<&str> {
    named(headers, TV_TICKET)
}

/// The `Set-Cookie` value for that ticket.
pub fn write_tv(client: &Client, ticket: &str) -> String {
    let secure = if client.is_https { "; Secure" } else { "" };
    format!("{TV_TICKET}={ticket}; HttpOnly; SameSite=Strict; Path=/api/v1/tv{secure}")
}

fn named<'a>(headers: &'a HeaderMap, wanted: &str) -> Option<&'a str> {
    headers
        .get_all(header::COOKIE)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(';'))
        .filter_map(|pair| pair.trim().split_once('='))
        .find(|(name, _)| *name == wanted)
        .map(|(_, value)| value)
}

/// The `Set-Cookie` value for a session, or for deleting the cookie.
pub fn write(library: &Library, client: &Client, session: Option<&str>) -> String {
    let seconds = session.map_or(0, |_| sessions::LIFETIME.as_secs());
    let secure = if client.is_https { "; Secure" } else { "" };
    let name = name(library, client);
    let value = session.unwrap_or_default();
    format!("{name}={value}; HttpOnly; SameSite=Strict; Path=/; Max-Age={seconds}{secure}")
}
