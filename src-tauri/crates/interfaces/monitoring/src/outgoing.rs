//! Requests that Kinfolio sends to addresses that the operator has given: webhooks and telemetry.

use std::sync::LazyLock;
use std::time::Duration;

use kinfolio_library::outgoing::{client_builder, reason};
use reqwest::{Client, RequestBuilder, redirect};

const TIMEOUT: Duration = Duration::from_secs(10);

static CLIENT: LazyLock<Result<Client, String>> = LazyLock::new(|| {
    let client = client_builder()
        .timeout(TIMEOUT)
        .redirect(redirect::Policy::none());
    client.build().map_err(reason)
});

/// The client for these requests, or why there is none. It follows no redirects.
pub fn client() -> Result<&'static Client, String> {
    CLIENT.as_ref().map_err(Clone::clone)
}

/// Sends a request, or says why it failed. The answer's body is not read.
pub async fn send(request: RequestBuilder) -> Result<(), String> {
    let status = request.send().await.map_err(reason)?.status();
    status
        .is_success()
        .then_some(())
        .ok_or_else(|| format!("the receiver answered {status}"))
}
