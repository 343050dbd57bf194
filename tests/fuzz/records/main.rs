//! The fuzz target `records`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| kinfolio_fuzz::records(bytes));
