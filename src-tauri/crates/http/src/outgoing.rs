//! Requests that Kinfolio sends to addresses that the operator has given: webhooks and telemetry.

use std::error::Error;
use std::sync::LazyLock;
use std::time::Duration;

use reqwest::{Client, RequestBuilder, redirect};

const TIMEOUT: Duration = Duration::from_secs(10);

static CLIENT: LazyLock<Result<Client, String>> = LazyLock::new(|| {
    // It fails if one is installed already.
    let _ = rustls::crypto::ring::default_provider().install_default();
    let client = Client::builder()
        .timeout(TIMEOUT)
        .redirect(redirect::Policy::none())
        .user_agent(concat!("kinfolio/", env!("CARGO_PKG_VERSION")));
    client.build().map_err(reason)
});

pub(crate) fn client() -> Result<&'static Client, String> {
    CLIENT.as_ref().map_err(Clone::clone)
}

/// Sends a request, or says why it failed. The answer's body is not read.
pub(crate) async fn send(request: RequestBuilder) -> Result<(), String> {
    let status = request.send().await.map_err(reason)?.status();
    status
        .is_success()
        .then_some(())
        .ok_or_else(|| format!("the receiver answered {status}"))
}

/// The first cause, without the address, which can contain a secret.
fn reason(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source());
    causes.last().map(ToString::to_string).unwrap_or_default()
}
