"""How long reads and searches take while photos are uploaded, beside the same requests to the idle device afterwards.

The upload is interrupted ten times, and each photo must arrive once.
"""

import itertools
import time
from collections.abc import Iterable
from contextlib import ExitStack

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import Device, Server
from bench.support.results import Json, Result, Row, document, expect, megabytes, table
from bench.support.settings import TOOLS, amount
from bench.support.timing import in_thread, milliseconds, quantile_low, wait_for

# The client of the system tests.
UPLOADER = ["node", "scripts/testing/upload-with-tus.mjs", TOOLS / "api-clients-1"]
PAUSE_S = 0.05
IDLE_ROUNDS = 200


def measure(stack: ExitStack) -> Result:
    work = folders.temporary(stack, folders.ON_DISK)
    photos = work / "photos"
    device = Device(work)
    device.run("sample", "--count", amount("UPLOADS", 5000), "--to", photos)
    device.init()
    server = Server(stack, device)

    env = device.env | {"KINFOLIO_TOKEN": server.token}
    uploading = in_thread(system.run_json, *UPLOADER, server.address, photos, env=env)
    photo = wait_for(lambda: server.api.get("changes", limit=1)["ids"], PAUSE_S, limit_s=60)[0]
    busy = time_requests(server.api, photo, itertools.takewhile(lambda _: not uploading.done(), itertools.count()))
    upload = uploading.result()
    idle = time_requests(server.api, photo, range(IDLE_ROUNDS))
    expect("photos added once", upload["addedOnce"], upload["photos"])
    expect("photos stored", server.api.get("ledger")["photos"], upload["photos"])
    return Result({"upload": upload, "busy": busy, "idle": idle}, markdown(upload, busy, idle))


def time_requests(api: Client, photo: str, rounds: Iterable[int]) -> Row:
    paths = {
        "record": f"photos/{photo}",
        "preview": f"photos/{photo}/thumbnail",
        "timeline": "timeline",
        "search": "search?q=has:gps",
    }
    times: dict[str, list[float]] = {name: [] for name in paths}
    for _ in rounds:
        for name, path in paths.items():
            times[name].append(milliseconds(api.download, path))
        time.sleep(PAUSE_S)
    return {name: {"p50": quantile_low(ms, 0.5), "p95": quantile_low(ms, 0.95)} for name, ms in times.items()}


def markdown(upload: Json, busy: Row, idle: Row) -> str:
    rows = []
    for name in busy:
        times = [f"{ms:.1f}" for ms in (*busy[name].values(), *idle[name].values())]
        rows.append([name, *times, f"{busy[name]['p50'] / idle[name]['p50']:.1f} ×"])
    return document(
        "# Upload",
        f"{upload['photos']} generated photos ({megabytes(upload['bytes'])}) with tus-js-client, three at a time, "
        f"on {system.hardware()}: {upload['photos'] / upload['seconds']:.1f} photos/s. "
        f"All connections were cut {upload['interruptions']} times, and each photo was added once.",
        table(["request", "uploading: p50 ms", "p95 ms", "idle: p50 ms", "p95 ms", "p50 is"], rows),
    )
