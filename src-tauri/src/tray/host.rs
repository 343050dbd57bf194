//! Checks whether the desktop shows tray icons, according to the session bus.
//!
//! This check prevents the app from hiding in a tray that is not shown.

/// Whether a tray icon would be shown now. Asks the session bus, which answers at once.
#[cfg(target_os = "linux")]
pub fn is_shown() -> bool {
    has_host().unwrap_or(false) && has_library()
}

/// Other platforms always have a tray.
#[cfg(not(target_os = "linux"))]
pub fn is_shown() -> bool {
    true
}

/// Whether the tray library is installed. It is loaded on first use, which panics if it is missing; in that case
/// Kinfolio runs without a tray.
#[cfg(target_os = "linux")]
fn has_library() -> bool {
    std::panic::catch_unwind(|| {
        let _ = &*libappindicator_sys::LIB;
    })
    .is_ok()
}

/// Whether the tray watcher reports a host; `None` if there is no watcher.
#[cfg(target_os = "linux")]
fn has_host() -> Option<bool> {
    use gtk::gio::{BusType, Cancellable, DBusCallFlags, bus_get_sync};
    use gtk::glib::{Variant, prelude::ToVariant};

    const WATCHER: &str = "org.kde.StatusNotifierWatcher";
    const ANSWER_MS: i32 = 1000;

    let bus = bus_get_sync(BusType::Session, Cancellable::NONE).ok()?;
    let answer = bus.call_sync(
        Some(WATCHER),
        "/StatusNotifierWatcher",
        "org.freedesktop.DBus.Properties",
        "Get",
        Some(&(WATCHER, "IsStatusNotifierHostRegistered").to_variant()),
        None,
        DBusCallFlags::NO_AUTO_START,
        ANSWER_MS,
        Cancellable::NONE,
    );
    answer.ok()?.get::<(Variant,)>()?.0.get()
}
