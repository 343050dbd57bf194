//! The fuzz target `takeout`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| kinfolio_fuzz::takeout(bytes));
