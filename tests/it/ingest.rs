//! All ways in: imports, uploads, watched folders and folders in place, and what is read from the files and from other
//! programs.

pub(crate) mod accounting;
mod bad_input;
mod cases;
mod folders;
mod full_disk;
mod in_place;
mod killed_import;
mod later_details;
mod later_previews;
mod old_archives;
mod other_programs;
mod reimport;
mod unplugged_source;
mod unread_details;
mod uploads;
mod versions;
mod watched;
