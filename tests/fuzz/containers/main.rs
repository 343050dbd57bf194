//! The fuzz target `containers`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| kinfolio_fuzz::containers(bytes));
