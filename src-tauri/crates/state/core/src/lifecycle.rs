//! The life of a library's folder: creating it ([`founding`]), opening it ([`opening`]), and moving it to another disk
//! ([`location`]).

pub mod founding;
pub mod location;
pub mod opening;
