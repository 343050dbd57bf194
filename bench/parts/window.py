"""How soon the desktop window draws the first thumbnail of a hundred thousand photos.

The time counts from the start of the page's script, and from that of the process.
"""

import json
import signal
import time
from contextlib import ExitStack, suppress
from http.client import HTTPConnection
from pathlib import Path
from statistics import median_high

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import Device
from bench.support.results import Json, Result, Row, document, table, verdict
from bench.support.settings import PROGRAMS, amount
from bench.support.timing import wait_for

DESKTOP = PROGRAMS / "kinfolio-desktop"
SAMPLES = 200
GOAL_SCRIPT_S = 0.6
GOAL_PROCESS_S = 2.5
SESSION_RETRIES = 100
READ_MARKS = """
const at = (name) => performance.getEntriesByName('kinfolio.' + name)[0]?.startTime;
const first = at('first-thumbnail');
if (!first) return null;
return { origin: performance.timeOrigin, script: at('script'), counted: at('counted'), rows: at('rows'), first };
"""


def measure(stack: ExitStack) -> Result:
    photos = amount("WINDOW_PHOTOS", 100_000)
    home = folders.temporary(stack)
    library = folders.cached(f"window-{photos}", lambda folder: create_library(home, folder, photos))
    env = start_desktop_session(stack, Device(home, library).env | {"HOME": str(home), "NO_AT_BRIDGE": "1"})
    rounds = [time_start(stack, library, env) for _ in range(amount("ROUNDS", 5))]
    figures = {
        "photos": photos + SAMPLES,
        "rounds": rounds,
        "script_s": median_high(times["script_s"] for times in rounds),
        "process_s": median_high(times["process_s"] for times in rounds),
    }
    return Result(figures, markdown(figures))


def create_library(home: Path, library: Path, photos: int) -> None:
    """Only the newest photos have files and previews."""
    device = Device(home, library)
    device.env["HOME"] = str(home)
    device.generate_ledger(photos)
    samples = home / "photos"
    device.run("sample", "--count", SAMPLES, "--to", samples)
    ids = device.run_json("import", samples)["ids"]
    device.run("edit", *ids, "--taken", "2031-05-06T12:00:00")
    folders.remove(samples)


def start_desktop_session(stack: ExitStack, env: dict[str, str]) -> dict[str, str]:
    """Starts a screen and a bus, and adds their addresses to the variables."""

    def address_of(command: str) -> str:
        return system.first_line(system.start(stack, *command.split(), env=env, stop_with=signal.SIGTERM))

    return env | {
        "DISPLAY": ":" + address_of("Xvfb -displayfd 1 -screen 0 1440x900x24 -nolisten tcp"),
        "DBUS_SESSION_BUS_ADDRESS": address_of("dbus-daemon --session --nofork --print-address=1"),
    }


def time_start(stack: ExitStack, library: Path, env: dict[str, str]) -> Row:
    port = system.free_port()
    system.start(stack, "tauri-driver", "--port", port, "--native-port", system.free_port(), env=env)
    driver = Client(HTTPConnection(system.LOOPBACK, port))
    session = f"/session/{open_window(driver, library)['sessionId']}"
    began_ms = process_start_ms(library)
    script = {"script": READ_MARKS, "args": []}
    marks = wait_for(lambda: driver.post(f"{session}/execute/sync", script)["value"], pause_s=0.25, limit_s=150)
    driver.request("DELETE", session).read()
    times = {
        "counted_s": (marks["counted"] - marks["script"]) / 1000,
        "rows_s": (marks["rows"] - marks["script"]) / 1000,
        "script_s": (marks["first"] - marks["script"]) / 1000,
        "process_s": (marks["origin"] + marks["first"] - began_ms) / 1000,
    }
    print(json.dumps(times))
    return times


def open_window(driver: Client, library: Path) -> Json:
    options = {"application": str(DESKTOP), "args": ["--data", str(library)]}
    request = {"capabilities": {"alwaysMatch": {"tauri:options": options}}}
    # The driver does not say when it is ready.
    for _ in range(SESSION_RETRIES):
        try:
            return driver.post("/session", request)["value"]
        except OSError:
            driver.close()
            time.sleep(0.1)
    return driver.post("/session", request)["value"]


def process_start_ms(library: Path) -> float:
    """When the window of this library was started, in milliseconds since 1970."""
    for process in Path("/proc").iterdir():
        # Not every entry is a process, and a process may have just ended.
        with suppress(OSError):
            program, *arguments = (process / "cmdline").read_text(errors="replace").split("\0")
            if program.endswith(DESKTOP.name) and str(library) in arguments:
                return process.stat().st_ctime * 1000
    raise LookupError(f"no window has opened {library}")


def markdown(figures: Json) -> str:
    times = [
        ("from the start of the page's script", figures["script_s"], GOAL_SCRIPT_S),
        ("from that of the process", figures["process_s"], GOAL_PROCESS_S),
    ]
    rows = [[since, f"{got:.2f} s", f"≤ {goal} s", verdict(got <= goal)] for since, got, goal in times]
    return document(
        "# The window",
        f"{figures['photos']} photos, the median of {len(figures['rounds'])} starts under Xvfb.",
        table(["until the first thumbnail is drawn", "got", "goal", ""], rows),
    )
