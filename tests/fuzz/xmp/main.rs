//! The fuzz target `xmp`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| kinfolio_fuzz::xmp(bytes));
