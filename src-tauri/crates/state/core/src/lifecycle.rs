//! Founding a library, opening it, and moving it to another disk.

pub mod founding;
pub mod location;
pub mod opening;
