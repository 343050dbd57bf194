//! The life of a library's folder: creating it ([`founding`]) and opening it ([`opening`]).

pub mod founding;
pub mod opening;
