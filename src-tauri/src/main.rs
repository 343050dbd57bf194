//! The Kinfolio desktop app: one window for one library.
//!
//! The shell opens the window, the native dialogs and the library. It passes every request of the page to the API in
//! this process ([`protocol`]). The page controls the window's menu, and [`background`] the tray and notifications.
//! The shell does not depend on what the API's routes do, how photos are stored, or what the page looks like.

// Otherwise Windows opens a console beside the window.
#![windows_subsystem = "windows"]

mod at_login;
mod background;
mod check;
mod desktop_entry;
mod desktop_integration;
mod drag_out;
mod events;
mod home;
mod library_folder;
mod mail;
mod media;
mod open_with;
mod opened_files;
mod options;
mod problem;
mod protocol;
mod shell;
mod single;
mod tray;
mod window;

use std::process::ExitCode;

use clap::{CommandFactory, Parser};

use crate::options::Options;

kinfolio_common::use_jemalloc!();

fn main() -> ExitCode {
    let options = Options::parse();
    if options.manual {
        let written = clap_mangen::Man::new(Options::command()).render(&mut std::io::stdout());
        return written.map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS);
    }
    shell::run(options)
}
