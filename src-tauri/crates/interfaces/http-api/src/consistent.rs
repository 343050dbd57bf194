//! `?consistent=true` for any read route: the response includes everything that any device of the household
//! acknowledged before the request. Without it, a device responds from its own state.

use std::time::Duration;

use axum::extract::Request;
use axum::http::Method;
use kinfolio_api_types::Problem;
use kinfolio_library::{Library, ledger};

use crate::parameter::take_parameter;

/// How long to wait for a majority of the voters.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Waits if requested, and removes the parameter, so that the routes need not know it.
pub(crate) async fn wait(library: &Library, request: &mut Request) -> Result<(), Problem> {
    let reads = matches!(*request.method(), Method::GET | Method::HEAD);
    if reads && request.uri().path().starts_with("/api/") {
        match take_parameter(request.uri_mut(), "consistent")?.as_deref() {
            Some("true") => ledger::consistent(library.core(), TIMEOUT).await?,
            Some("false") | None => {}
            Some(_) => {
                let detail = "`consistent` must be `true` or `false`";
                return Err(Problem::bad_request("bad_parameter", detail));
            }
        }
    }
    Ok(())
}
