//! Copies of originals on several devices: which of them count, and how damage is found and repaired.

mod damage;
mod lost_copies;
mod safety;
mod scrub;
