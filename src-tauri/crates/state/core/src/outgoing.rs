//! What all requests to other servers have in common.

use std::error::Error;

use reqwest::{Client, ClientBuilder};

/// The start of an HTTP client.
pub fn client_builder() -> ClientBuilder {
    // It fails if one is installed already.
    let _ = rustls::crypto::ring::default_provider().install_default();
    Client::builder().user_agent(concat!("kinfolio/", env!("CARGO_PKG_VERSION")))
}

/// The first cause of an error, without the address, which can contain a secret.
pub fn reason(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source());
    causes.last().map(ToString::to_string).unwrap_or_default()
}
