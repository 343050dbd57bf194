//! The library's own socket, through which commands reach a running node. Only the library's user can connect.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub use unix::{Accepted, Connected, Listener, bind, connect};
#[cfg(windows)]
pub use windows::{Accepted, Connected, Listener, bind, connect};
