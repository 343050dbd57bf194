//! Converts a position to the areas that it lies in, and to a time zone. It works offline, with data that is part of
//! the program and is unpacked where it is needed. `docs/place-data.md` names the sources and their licences.

mod area;
mod data;
mod former;
mod place;
mod shape;
mod towns;
mod zone;

pub use area::{Area, Kind};
pub use data::{DATA_VERSION, area, is_country, is_well_known};
pub use former::former_names;
pub use place::{Place, place};
pub use zone::{offset_at, offset_of_wall};
