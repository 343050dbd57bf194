//! Tests of imports with real files, through the public API.

#![allow(
    clippy::disallowed_methods,
    reason = "these tests run the pipeline on plain threads"
)]
#![allow(
    clippy::unwrap_used,
    reason = "fixtures are tests, too: they fail where they are called"
)]

mod fixtures;

mod alike;
mod described;
mod exif;
mod formats;
mod heif;
mod import;
mod old_archives;
mod old_formats;
mod original_store;
mod renewal;
mod sample;
mod shared_photos;
mod takeout;
mod times;
