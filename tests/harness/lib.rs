//! What the tests share: the product's own programs, started as its users start them.

pub mod desktop;
pub mod disk;
pub mod emulator;
pub mod gateway;
pub mod http;
pub mod ledger;
pub mod library;
pub mod network;
pub mod pictures;
pub mod prng;
pub mod program;
pub mod session;
pub mod skip;
pub mod three;
pub mod tools;
pub mod videos;
pub mod vision;
