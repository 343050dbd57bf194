//! Linux tells about the battery in sysfs, and about the network through NetworkManager.

use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;

use zbus::blocking::{Connection, Proxy, connection};
use zbus::proxy::MethodFlags;
use zbus::zvariant::OwnedValue;

use crate::supplies;

const NETWORK_MANAGER: &str = "org.freedesktop.NetworkManager";

/// `NM_METERED_YES`, and `NM_METERED_GUESS_YES`, which an Android phone's hotspot gets.
const METERED: [u32; 2] = [1, 3];

const ANSWER_TIME: Duration = Duration::from_secs(2);

/// Whether the computer runs on its battery.
pub fn is_on_battery() -> bool {
    supplies::is_on_battery(Path::new("/sys/class/power_supply"))
}

/// Whether the internet connection is metered. Without NetworkManager, it is not.
pub fn is_metered() -> bool {
    static BUS: OnceLock<Option<Connection>> = OnceLock::new();
    let connect = || {
        connection::Builder::system()?
            .method_timeout(ANSWER_TIME)
            .build()
    };
    let bus = BUS.get_or_init(|| connect().ok());
    let state = bus.as_ref().and_then(metered_state);
    state.is_some_and(|state| METERED.contains(&state))
}

fn metered_state(bus: &Connection) -> Option<u32> {
    let path = "/org/freedesktop/NetworkManager";
    let properties = Proxy::new(
        bus,
        NETWORK_MANAGER,
        path,
        "org.freedesktop.DBus.Properties",
    )
    .ok()?;
    // A question must not start NetworkManager on a machine whose owner has stopped it.
    let flags = MethodFlags::NoAutoStart.into();
    let value: Option<OwnedValue> = properties
        .call_with_flags("Get", flags, &(NETWORK_MANAGER, "Metered"))
        .ok()?;
    value?.try_into().ok()
}
