"""Another program that photos are handed to.

`drop` opens a window, prints `over` while a drag is over it, then the dropped files, and ends.
`paste` writes the picture on the clipboard as PNG.
"""

import sys

import gi

gi.require_version("Gdk", "3.0")
gi.require_version("Gtk", "3.0")
from gi.repository import Gdk, GLib, Gtk  # noqa: E402


def received(_window: Gtk.Window, _drag: Gdk.DragContext, _x: int, _y: int, data: Gtk.SelectionData, *_: int) -> None:
    for uri in data.get_uris():
        print(GLib.filename_from_uri(uri)[0], flush=True)
    GLib.idle_add(Gtk.main_quit)


def drop() -> None:
    window = Gtk.Window(title="kinfolio-receiver")
    window.set_default_size(160, 120)
    window.drag_dest_set(Gtk.DestDefaults.ALL, [], Gdk.DragAction.COPY)
    window.drag_dest_add_uri_targets()
    window.connect("drag-motion", lambda *_: print("over", flush=True))
    window.connect("drag-data-received", received)
    window.show_all()
    Gtk.main()


def paste() -> None:
    picture = Gtk.Clipboard.get(Gdk.SELECTION_CLIPBOARD).wait_for_image()
    if picture is None:
        sys.exit("the clipboard has no picture")
    sys.stdout.buffer.write(picture.save_to_bufferv("png", [], [])[1])


{"drop": drop, "paste": paste}[sys.argv[1]]()
