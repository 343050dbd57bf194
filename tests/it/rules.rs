//! The rules for code, docs and packages that a machine can check.

mod commands_in_docs;
mod dependencies;
mod docs;
mod files;
mod glossary;
mod licences;
mod modules;
mod one_place;
mod packaging;
pub(crate) mod project;
mod waiting;
