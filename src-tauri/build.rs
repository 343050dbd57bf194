//! Reads `tauri.conf.json` and `capabilities/` for the desktop shell.

fn main() {
    // The window must run on the main thread, which gets only 1 MB from Microsoft's linker.
    if std::env::var("TARGET").is_ok_and(|target| target.ends_with("-msvc")) {
        println!("cargo::rustc-link-arg-bins=/STACK:8388608");
    }
    tauri_build::build();
}
