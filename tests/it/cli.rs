//! The `kinfolio` command as people and scripts see it: what it prints, how it reads names, its errors and its warnings
//! before a loss.

mod errors;
mod exact_names;
mod file_names;
mod finding_the_server;
mod first_day;
mod loss_warnings;
mod output;
mod status;
mod unattended_server;
