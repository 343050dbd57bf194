//! Input files that take long to generate. They are made once, and kept in the build folder.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::library::ran;
use crate::program::build_folder;

/// Copies the file or folder that `make` writes to `to`. `recipe` is everything that its content depends on.
pub fn copy(recipe: impl Hash, to: &Path, make: impl FnOnce(&Path)) {
    let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(recipe);
    let name = Path::new(&format!("{hash:x}")).with_extension(to.extension().unwrap_or_default());
    let folder = build_folder().join("generated");
    let kept = folder.join(&name);
    if !kept.exists() {
        std::fs::create_dir_all(&folder).expect("the build folder can be written");
        let draft = TempDir::new_in(folder).expect("the build folder can be written");
        make(&draft.path().join(&name));
        // Another test may have been faster, and may be reading its result now.
        ran(Command::new("mv")
            .arg("-nT")
            .args([&draft.path().join(name), &kept]));
    }
    std::fs::create_dir_all(to.parent().expect("a folder")).expect("it can be written");
    ran(Command::new("cp").arg("-rT").args([&kept, to])).succeeded();
}
