//! The Immich protocol, as far as backups need it. **Experimental.** It is written from Immich's public API
//! description, and contains none of Immich's code.
//!
//! [`router`] answers Immich's mobile app and command lines. Each token is a user who sees only its own uploads.
//! [`moving_in`] is a client that copies a library from an Immich server.
//!
//! The calls follow the description of version 4.0.1, and keep the fields that earlier clients read. Albums and the
//! order of confirmations follow the protocol notes of <https://github.com/gumnut-ai/immich-adapter>. The tests
//! replay the app's calls with only its cookies.
//!
//! Signing in sets the cookie `immich_access_token`. It works at every device under the same host name, and only for
//! these routes. Routes that Kinfolio lacks answer 404, because a 401 would sign the app out.

mod account;
mod assets;
mod files;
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
use kinfolio_http_server::handler::boxed;
use kinfolio_library::Library;

pub use files::{Form, SendFile, Sending};
pub use request::{Gate, IsHttps, Refusal};

/// The routes. Each request needs a [`Gate`], [`IsHttps`] and [`SendFile`] among its extensions.
pub fn router(library: Library) -> Router {
    Router::new()
        .route("/.well-known/immich", get(boxed(account::well_known)))
        .route("/api/server/{topic}", get(boxed(account::server)))
        .route("/api/config", get(boxed(account::config)))
        .route("/api/public/config", get(boxed(account::config)))
        .route(
            "/api/auth/login",
            post(boxed(account::login)).layer(DefaultBodyLimit::max(SIGN_IN_BYTES_MAX)),
        )
        .route("/api/auth/logout", post(boxed(account::logout)))
        .route("/api/auth/validateToken", post(boxed(account::validate)))
        .route("/api/users/me", get(boxed(account::user)))
        .route(
            "/api/users/me/preferences",
            get(boxed(account::preferences)),
        )
        .route("/api/api-keys/me", get(boxed(account::key)))
        .route("/api/jobs", get(boxed(account::jobs)))
        .route("/api/jobs/{name}", put(boxed(account::command_job)))
        .route("/api/socket.io/", get(boxed(socket::open)))
        .route("/api/assets", post(boxed(assets::upload)))
        .route("/api/assets/bulk-upload-check", post(boxed(assets::check)))
        .route("/api/assets/statistics", get(boxed(assets::statistics)))
        .route(
            "/api/assets/{id}",
            get(boxed(assets::one))
                .patch(boxed(assets::update))
                .put(boxed(assets::update)),
        )
        .route("/api/assets/{id}/thumbnail", get(boxed(assets::thumbnail)))
        .route("/api/assets/{id}/original", get(boxed(files::original)))
        .route(
            "/api/assets/{id}/video/playback",
            get(boxed(files::playback)),
        )
        .route("/api/search/metadata", post(boxed(assets::search)))
        .route(
            "/api/albums",
            get(boxed(labels::albums)).post(boxed(labels::create_album)),
        )
        .route("/api/albums/{id}", get(boxed(labels::album)))
        .route("/api/albums/{id}/assets", put(boxed(labels::add_to_album)))
        .route("/api/tags", put(boxed(labels::create_tags)))
        .route("/api/tags/{id}/assets", put(boxed(labels::add_to_tag)))
        .route("/api/sync/stream", post(boxed(sync::stream)))
        .route(
            "/api/sync/ack",
            post(boxed(sync::confirm)).delete(boxed(sync::reset)),
        )
        .with_state(library)
}
