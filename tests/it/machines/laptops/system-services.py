"""Stands in for systemd-logind and NetworkManager on a private system bus. The network is metered.

As org.freedesktop.login1(5) describes, `Inhibit` returns a file descriptor, and the lock lasts until all its copies
are closed. Prints `ready`, and then a line whenever a lock is taken, refused or released.

An argument names the D-Bus error with which the mode `block-weak` is refused. Before systemd 257 that is `InvalidArgs`.
"""

import os
import sys

import gi

gi.require_version("Gio", "2.0")
from gi.repository import Gio, GLib  # noqa: E402

LOGIND = """
<node><interface name="org.freedesktop.login1.Manager">
  <method name="Inhibit">
    <arg type="s" direction="in"/><arg type="s" direction="in"/><arg type="s" direction="in"/>
    <arg type="s" direction="in"/><arg type="h" direction="out"/>
  </method>
</interface></node>
"""

NETWORK_MANAGER = """
<node><interface name="org.freedesktop.NetworkManager">
  <property name="Metered" type="u" access="read"/>
</interface></node>
"""

NM_METERED_GUESS_YES = 3


def inhibit(
    _bus: object,
    _sender: str,
    _path: str,
    _interface: str,
    _method: str,
    given: GLib.Variant,
    call: Gio.DBusMethodInvocation,
) -> None:
    what, who, _why, mode = given.unpack()
    if mode == "block-weak" and sys.argv[1:]:
        print("refused", what, who, mode, flush=True)
        call.return_dbus_error(f"org.freedesktop.DBus.Error.{sys.argv[1]}", "Refused")
        return
    watched, handed_over = os.pipe()

    def released(*_: object) -> bool:
        print("released", what, flush=True)
        return False

    print("taken", what, who, mode, flush=True)
    GLib.io_add_watch(watched, GLib.PRIORITY_DEFAULT, GLib.IO_HUP, released)
    call.return_value_with_unix_fd_list(GLib.Variant("(h)", (0,)), Gio.UnixFDList.new_from_array([handed_over]))


def main() -> None:
    bus = Gio.bus_get_sync(Gio.BusType.SYSTEM, None)
    for name, described in ("org.freedesktop.login1", LOGIND), ("org.freedesktop.NetworkManager", NETWORK_MANAGER):
        interface = Gio.DBusNodeInfo.new_for_xml(described).interfaces[0]
        path = "/" + name.replace(".", "/")
        bus.register_object(path, interface, inhibit, lambda *_: GLib.Variant("u", NM_METERED_GUESS_YES), None)
        Gio.bus_own_name_on_connection(bus, name, Gio.BusNameOwnerFlags.NONE, None, None)
    # The names are this connection's own before any later request is answered.
    bus.call_sync("org.freedesktop.DBus", "/", "org.freedesktop.DBus", "GetId", None, None, 0, -1, None)
    print("ready", flush=True)
    GLib.MainLoop().run()


main()
