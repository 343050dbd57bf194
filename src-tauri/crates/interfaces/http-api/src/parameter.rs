//! Parameters that any route takes. A layer handles each of them, so the routes never see them.

use axum::http::Uri;
use kinfolio_api_types::Problem;

/// Removes a parameter from an address, and returns its last value.
pub(crate) fn take_parameter(uri: &mut Uri, name: &str) -> Result<Option<String>, Problem> {
    let parameters = uri.query().unwrap_or_default().split('&');
    let (ours, others): (Vec<_>, Vec<_>) =
        parameters.partition(|one| one.split('=').next() == Some(name));
    let Some(last) = ours.last() else {
        return Ok(None);
    };
    let value = last.split_once('=').unwrap_or_default().1.to_owned();
    let rest = format!("{}?{}", uri.path(), others.join("&")).parse();
    *uri = rest
        .map_err(|_| Problem::bad_request("bad_parameter", "the request's address is not valid"))?;
    Ok(Some(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parameter_is_removed_and_the_rest_of_the_url_is_kept() {
        for (address, value, rest) in [
            ("/a", None, "/a"),
            ("/a?q=p%3Dtrue", None, "/a?q=p%3Dtrue"),
            ("/a?p=true", Some("true"), "/a?"),
            ("/a?q=a&p=false&limit=3", Some("false"), "/a?q=a&limit=3"),
            ("/a?p", Some(""), "/a?"),
        ] {
            let mut uri = address.parse().unwrap();
            assert_eq!(take_parameter(&mut uri, "p").unwrap().as_deref(), value);
            assert_eq!(uri.to_string(), rest);
        }
    }
}
