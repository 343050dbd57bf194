//! Converts a position to a place name and a time zone. Works offline, with data that is part of
//! the program. Names are from GeoNames (CC BY 4.0), zones from OpenStreetMap (ODbL).
//!
//! The data is loaded on first use, and shared.

mod islands;
mod name;
mod other_names;
mod towns;
mod zone;

pub use name::{Place, name};
pub use other_names::usual_names;
pub use zone::{offset_at, offset_of_wall};
