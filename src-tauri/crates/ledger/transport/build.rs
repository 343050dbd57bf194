//! Generates Rust code from `proto/kinfolio/v1`, without `protoc`.

use std::error::Error;

const ROOT: &str = "../../../../proto";
const FILES: [&str; 4] = [
    "../../../../proto/kinfolio/v1/peer.proto",
    "../../../../proto/kinfolio/v1/ledger.proto",
    "../../../../proto/kinfolio/v1/pairing.proto",
    "../../../../proto/kinfolio/v1/files.proto",
];

fn main() -> Result<(), Box<dyn Error>> {
    for file in FILES {
        println!("cargo:rerun-if-changed={file}");
    }
    // Bytes are slices of their frame, so that nothing is copied when a message is read.
    tonic_prost_build::configure()
        .build_transport(false)
        .bytes(".")
        .compile_fds(protox::compile(FILES, [ROOT])?)?;
    Ok(())
}
