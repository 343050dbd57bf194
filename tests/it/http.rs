//! The server as programs reach it: the API with its events and limits, WebDAV, logs and metrics.

mod api;
mod changes_and_events;
mod limits;
mod monitoring;
mod silent_clients;
mod webdav;
