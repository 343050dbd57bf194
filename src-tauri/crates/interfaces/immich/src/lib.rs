//! The Immich protocol, as far as backups need it. **Experimental.** It is written from Immich's public API
//! description, and contains none of Immich's code.
//!
//! [`router`] answers Immich's mobile app and command lines. Each token is a user who sees only its own uploads.
//! [`moving_in`] is a client that copies a library from an Immich server.

mod account;
mod assets;
mod ids;
mod labels;
pub mod moving_in;
mod request;
mod socket;
mod sync;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::routing::{get, post, put};
use kinfolio_common::limits::SIGN_IN_BYTES_MAX;
use kinfolio_library::Library;

pub use request::{Gate, IsHttps, Refusal};

/// The routes. Each request needs a [`Gate`] and [`IsHttps`] among its extensions.
pub fn router<S>(library: Library) -> Router<S> {
    Router::new()
        .route("/.well-known/immich", get(account::well_known))
        .route("/api/server/{topic}", get(account::server))
        .route(
            "/api/auth/login",
            post(account::login).layer(DefaultBodyLimit::max(SIGN_IN_BYTES_MAX)),
        )
        .route("/api/auth/logout", post(account::logout))
        .route("/api/auth/validateToken", post(account::validate))
        .route("/api/users/me", get(account::user))
        .route("/api/users/me/preferences", get(account::preferences))
        .route("/api/api-keys/me", get(account::key))
        .route("/api/jobs", get(account::jobs))
        .route("/api/jobs/{name}", put(account::command_job))
        .route("/api/socket.io/", get(socket::open))
        .route("/api/assets", post(assets::upload))
        .route("/api/assets/bulk-upload-check", post(assets::check))
        .route("/api/assets/statistics", get(assets::statistics))
        .route("/api/assets/{id}", get(assets::one).put(assets::update))
        .route("/api/assets/{id}/thumbnail", get(assets::thumbnail))
        .route("/api/search/metadata", post(assets::search))
        .route(
            "/api/albums",
            get(labels::albums).post(labels::create_album),
        )
        .route("/api/albums/{id}", get(labels::album))
        .route("/api/albums/{id}/assets", put(labels::add_to_album))
        .route("/api/tags", put(labels::create_tags))
        .route("/api/tags/{id}/assets", put(labels::add_to_tag))
        .route("/api/sync/stream", post(sync::stream))
        .route("/api/sync/ack", post(sync::confirm).delete(sync::reset))
        .with_state(library)
}
