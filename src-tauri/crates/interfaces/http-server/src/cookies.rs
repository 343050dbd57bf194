//! Finds cookies in a request. It does not know what they mean.

use axum::http::{HeaderMap, header};
use cookie::Cookie;

/// The values of the cookies with this name. A browser sends several if they were set for different paths.
pub fn named<'a>(headers: &'a HeaderMap, name: &str) -> impl Iterator<Item = &'a str> {
    let lines = headers.get_all(header::COOKIE).iter();
    lines
        .filter_map(|line| line.to_str().ok())
        .flat_map(Cookie::split_parse)
        .flatten()
        .filter(move |cookie| cookie.name() == name)
        .filter_map(|cookie| cookie.value_raw())
}
