//! Shared setup for HTTP requests to servers outside the household, such as webhooks, the download of models, and map
//! tiles.

use std::error::Error;

use reqwest::{Client, ClientBuilder};

/// Returns a builder for an HTTP client that has TLS and Kinfolio's user agent.
pub fn client_builder() -> ClientBuilder {
    // This fails only if a provider is installed already.
    let _ = rustls::crypto::ring::default_provider().install_default();
    Client::builder().user_agent(concat!("kinfolio/", env!("CARGO_PKG_VERSION")))
}

/// The text of an error's root cause. The URL is left out, because it can contain a secret.
pub fn reason(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source());
    causes.last().map(ToString::to_string).unwrap_or_default()
}
