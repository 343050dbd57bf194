"""A phone that keeps a copy of 20,000 photos, in Chromium.

This measures the time from opening the app to its first thumbnail while the PC is off, the browser's storage against
the chosen size, and what a contact without changes transfers. The peer of the first figure is the same start without
a copy, while the PC is on.
"""

import json
import socket
import statistics
import threading
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from bench.support import folders, system
from bench.support.browser import Page
from bench.support.device import Device, Server
from bench.support.results import Result, document, expect, keyed_table
from bench.support.settings import amount
from bench.support.timing import wait_for

# The previews of generated photos are smaller than real ones, so the size is small enough to be reached.
CHOSEN_MB = 100
PIXELS = 320 * 240
STATUS = "document.querySelector('[data-testid=offline-status]')?.dataset"
FIRST_THUMBNAIL = "performance.getEntriesByName('kinfolio.first-thumbnail')[0]?.startTime"
AS_OF = "localStorage['kinfolio.offline.as-of']"
CONTENTS = "caches.match('/offline-list?contents').then((answer) => answer.json())"
# A contact has ended when nothing has been sent for this long. An open app asks for the status every three seconds.
QUIET_S = 2


class Line:
    """Passes connections on to the PC, and counts their bytes in both directions."""

    def __init__(self, stack: ExitStack, server: Server) -> None:
        self.listener = stack.enter_context(socket.create_server((system.LOOPBACK, 0)))
        self.address = f"{system.LOOPBACK}:{self.listener.getsockname()[1]}"
        self.server = server
        self.bytes = 0
        self.last_sent = time.monotonic()
        self.counting = threading.Lock()
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with suppress(OSError):
            while True:
                browser, _ = self.listener.accept()
                host, port = self.server.address.split(":")
                try:
                    pc = socket.create_connection((host, int(port)))
                except OSError:
                    browser.close()
                    continue
                for ends in ((browser, pc), (pc, browser)):
                    ends[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self.copy, args=ends, daemon=True).start()

    def copy(self, source: socket.socket, target: socket.socket) -> None:
        with suppress(OSError):
            while piece := source.recv(1 << 16):
                with self.counting:
                    self.bytes += len(piece)
                    self.last_sent = time.monotonic()
                target.sendall(piece)
        with suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)

    def wait_until_quiet(self) -> None:
        wait_for(lambda: time.monotonic() - self.last_sent > QUIET_S, pause_s=0.1, limit_s=120)


def measure(stack: ExitStack) -> Result:
    photos = amount("PHOTOS", 20_000)
    rounds = amount("ROUNDS", 5)
    work = folders.cached(f"offline-{photos}", lambda folder: make_library(folder, photos))
    server = Server(stack, Device(work, inherits_models=False))
    line = Line(stack, server)
    origin = f"http://{line.address}/"
    page = Page(stack, width=390, height=844)
    page.sign_in(server, line.address)
    online_ms = [open_app(page, origin) for _ in range(rounds)]

    choices = json.dumps({"keeps": True, "bytes": CHOSEN_MB * 1e6})
    page.evaluate(f"localStorage['kinfolio.offline'] = {json.dumps(choices)}")
    began = time.monotonic()
    open_app(page, origin)
    page.evaluate("location.hash = '#/settings'")
    wait_for(lambda: page.evaluate(f"{STATUS}?.updating === 'false'"), pause_s=0.5, limit_s=3600)
    storing_s = time.monotonic() - began
    status = page.evaluate(f"({{...{STATUS}}})")
    used_bytes = page.evaluate("navigator.storage.estimate().then(({ usage }) => usage)")

    contact_bytes = [contact(page, line, origin) for _ in range(3)]
    server.stop()
    offline_ms = [open_app(page, origin) for _ in range(rounds)]
    page.wait_for_element("[data-testid=away-line]")
    expect("photos in the copy", page.evaluate(f"{CONTENTS}.then((all) => all.timeline.total)"), photos)

    figures = {
        "photos": photos,
        "offline_s": statistics.median(offline_ms) / 1000,
        "online_s": statistics.median(online_ms) / 1000,
        "chosen_mb": CHOSEN_MB,
        "used_mb": used_bytes / 1e6,
        "shown_mb": int(status["bytes"]) / 1e6,
        "missing": int(status["missing"]),
        "storing_s": storing_s,
        "contact_kb": statistics.median(contact_bytes) / 1000,
    }
    row = {
        "first thumbnail, PC off, s": f"{figures['offline_s']:.2f}",
        "without a copy, PC on, s": f"{figures['online_s']:.2f}",
        f"storage of {CHOSEN_MB} MB, MB": f"{figures['used_mb']:.0f}",
        "the app says, MB": f"{figures['shown_mb']:.0f}",
        "previews that do not fit": figures["missing"],
        "storing, s": f"{storing_s:.0f}",
        "contact without changes, kB": f"{figures['contact_kb']:.1f}",
    }
    about = f"{photos} generated photos, in Chromium at a phone's size, on {system.hardware()}."
    return Result(figures, document("# A phone's copy", about, keyed_table([row])))


def make_library(work: Path, photos: int) -> None:
    device = Device(work, inherits_models=False)
    device.run("sample", "--count", photos, "--pixels", PIXELS, "--to", work / "photos")
    device.init()
    device.run("import", work / "photos")
    folders.remove(work / "photos")


def open_app(page: Page, origin: str) -> float:
    """Returns the milliseconds until the first thumbnail. The service worker is not running at the start."""
    page.call("Page.navigate", url="about:blank")
    page.call("ServiceWorker.enable")
    page.call("ServiceWorker.stopAllWorkers")
    page.call("Page.navigate", url=origin)
    page.wait_for(FIRST_THUMBNAIL)
    return page.evaluate(FIRST_THUMBNAIL)


def contact(page: Page, line: Line, origin: str) -> int:
    """All bytes from opening the app until it is at rest, including what the app itself asks the PC."""
    line.wait_until_quiet()
    before, as_of = line.bytes, page.evaluate(AS_OF)
    open_app(page, origin)
    page.wait_for(f"{AS_OF} !== {json.dumps(as_of)}")
    line.wait_until_quiet()
    return line.bytes - before
