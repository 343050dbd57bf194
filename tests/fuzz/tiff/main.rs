//! The fuzz target `tiff`.

#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| kinfolio_fuzz::tiff(bytes));
