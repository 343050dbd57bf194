//! Tests of the whole router, on a real library.

mod hidden;
mod local_only;
mod stale;
mod undo;
