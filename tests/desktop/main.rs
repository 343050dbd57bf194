//! The real app in a real window, used as a person uses it: with the mouse and the keyboard.
//!
//! Each test has a display of its own. `make shots` keeps pictures in `target/shots`.

mod arrivals;
mod backup;
mod evening;
mod handing_over;
mod household;
mod integration;
mod videos;
