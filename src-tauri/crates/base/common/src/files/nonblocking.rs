//! The same operations for async code, with the same errors.

use std::io;
use std::path::Path;

use tokio::task::spawn_blocking;

/// See [`super::rename`].
pub async fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    let from = from.as_ref().to_owned();
    let to = to.as_ref().to_owned();
    spawn_blocking(|| super::rename(from, to)).await?
}

/// See [`super::remove_file`].
pub async fn remove_file(path: impl AsRef<Path>) -> io::Result<()> {
    let path = path.as_ref().to_owned();
    spawn_blocking(|| super::remove_file(path)).await?
}

/// See [`super::remove_dir_all`].
pub async fn remove_dir_all(path: impl AsRef<Path>) -> io::Result<()> {
    let path = path.as_ref().to_owned();
    spawn_blocking(|| super::remove_dir_all(path)).await?
}
