//! Converts a position to the areas that it lies in, and to a time zone. It works offline, with data that is part of
//! the program and is unpacked where it is needed. `docs/internals/models.md` names the sources and licences.
//!
//! The data has these limits:
//!
//! - Borders have settlements and main roads on the right side. A country includes the sea near it. Bir Tawil, which
//!   nobody claims, has no country.
//! - The borders of states are exact in Australia, Belgium, Canada, Spain, the UK and the USA. Other regions are from
//!   Natural Earth, and some of them have been reorganised since.
//! - A town is a circle for 2,500 people per km², unless it has an outline. Photos in a missing or misplaced town get a
//!   neighbour's name. The later edition of GeoNames only corrects positions, because it does not tell towns from
//!   districts.
//! - Towns have other names from 3,000 people, and names in other scripts than Latin from 500,000.
//! - The rows of `scripts/places/visited.tsv` are checked against borders and towns. That finds a place in the wrong
//!   spot, but not an outline that is a little off.
//!
//! `typed-places.tsv` in the crate `search` measures how well places are found. It has 180 English and 120 German
//! names, each with the position of a photo, and was written without sight of the data. Its last column was labelled
//! from the results, and lists the lines of other photos in a place of that name. Any further photo counts as wrong.
//! Districts are found least often, with 16 of 20.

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
