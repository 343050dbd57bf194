//! The computers that Kinfolio runs on: Windows, laptops, clocks that start again, and the disk of the library's
//! folder.

mod file_systems;
mod laptops;
mod library_folder;
pub(crate) mod platforms;
mod reset_clock;
