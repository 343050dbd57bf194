//! Values that exist once in a process, such as limits on its memory.

use std::ops::Deref;
use std::sync::OnceLock;

use crate::simulation;

/// Like a `LazyLock`, for a `static`. Each simulated process has a value of its own, so that the devices of a test do
/// not wait for each other's locks.
#[derive(Debug)]
pub struct PerProcess<T> {
    make: fn() -> T,
    value: OnceLock<T>,
}

impl<T> PerProcess<T> {
    /// The value is made when it is first used.
    pub const fn new(make: fn() -> T) -> Self {
        Self {
            make,
            value: OnceLock::new(),
        }
    }
}

impl<T: Send + Sync + 'static> Deref for PerProcess<T> {
    type Target = T;

    fn deref(&self) -> &T {
        match simulation::current() {
            Some(process) => process.own(std::ptr::from_ref(self).addr(), self.make),
            None => self.value.get_or_init(self.make),
        }
    }
}
