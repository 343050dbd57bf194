//! The headless product as a whole: the real program, real files, real signals.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod access;
mod accounting;
mod accounts;
mod adjustments;
mod again;
mod albums;
mod alike;
mod away;
mod backup_setup;
mod bad_input;
mod bucket;
mod cards;
mod cases;
mod connections;
mod copied;
mod copies;
mod damage;
mod disks;
mod documented;
mod documented_commands;
mod dump;
mod empty_battery;
mod errors;
mod export;
mod file_systems;
mod first_day;
mod following;
mod foreseen;
mod full_disk;
mod household;
mod immich;
mod items;
mod keeping;
mod kill;
mod ledger;
mod licences;
mod lines;
mod links;
mod membership;
mod monitoring;
mod moving_in;
mod names;
mod namespaces;
mod networks;
mod offline;
mod organise;
mod output;
mod outsiders;
mod packaging;
mod peers;
mod phones;
mod proof;
mod purged;
mod put_back;
mod recognition;
mod redo;
mod reindex;
mod restore;
mod safety;
mod scrub;
mod serve;
mod settings;
mod sharing;
mod shift;
mod sidecars;
mod status;
mod storm;
mod streets;
mod tidy;
mod together;
mod told_later;
mod trouble;
mod turns;
mod unattended;
mod unplugged;
mod uploads;
mod videos;
mod voter;
mod watched;
mod webdav;
