//! Serves any router on a socket or a port, with TLS. It knows no routes and checks no credentials.

pub mod cookies;
pub mod handler;
pub mod media;
pub mod serve;
pub mod tls;
