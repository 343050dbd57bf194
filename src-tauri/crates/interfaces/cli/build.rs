//! Links the program for tests at a fixed address. Releases keep their random addresses.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // Tests start it 8,000 times, and each start would adjust 300,000 addresses.
    let is = |name, value| std::env::var(name).is_ok_and(|set| set == value);
    if is("PROFILE", "debug") && is("TARGET", "x86_64-unknown-linux-gnu") {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
