"""Imports real JPEGs while a second device copies them, the backup stores them, and a client searches.

It runs with 1 GB and with a larger size, and needs four and a half times that size in the temporary folder.
If `SOURCES` names a folder on another disk, the files to import go there, and 3.4 times is enough.
"""

import itertools
import os
import shutil
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import mean, quantiles

from bench.support.device import all_vote
from bench.support.machines import PORTS, need_root, seconds_until_all_exist, two_pcs
from bench.support.photos import JPEG, need_camera_files, write_copies
from bench.support.results import NotMeasured, Result, Row, document, table
from bench.support.settings import amount
from bench.support.system import memory_mb
from bench.support.timing import in_thread, wait_for

QUERIES = ("", "canon", "2018", "nik")
SOURCES = os.environ.get("SOURCES")
ROOM_PER_GB = 3.4e9 if SOURCES else 4.5e9


def measure(_stack: ExitStack) -> Result:
    need_camera_files()
    need_root()
    fitting = int(shutil.disk_usage(tempfile.gettempdir()).free / ROOM_PER_GB)
    largest = min(amount("HOUSEHOLD_GB", 50), fitting)
    if largest < 1:
        raise NotMeasured("it needs 5 GB of room")
    sizes = []
    for gigabytes in sorted({1, largest}):
        with ExitStack() as stack:
            sizes.append(measure_size(stack, gigabytes))
    rows = [map(round, size.values()) for size in sizes]
    return Result(sizes, document("# Import, sync and backup at once", table(list(sizes[0]), rows)))


def measure_size(stack: ExitStack, gigabytes: int) -> Row:
    first, second = two_pcs(stack)
    count = round(gigabytes * 1e9 / mean(photo.stat().st_size for photo in JPEG))
    photos = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=SOURCES)), "photos")
    write_copies(JPEG, photos, count)
    os.sync()
    first.kinfolio("init", "--name", "Bench", "--device", "First")
    pids = [first.serve(PORTS[0])]
    second.kinfolio("join", first.kinfolio("invite")["invitation"], "--device", "Second")
    pids.append(second.serve(PORTS[1]))
    wait_for(lambda: all_vote(first.get("ledger")))
    first.start_backup()

    def bring_everywhere() -> float:
        began = time.monotonic()
        ids = first.kinfolio("import", photos)["ids"]
        assert len(ids) == count
        seconds_until_all_exist(second.originals(ids))
        wait_for(lambda: first.backed_up() == count)
        return time.monotonic() - began

    searches_ms = []
    most_mb = 0.0
    # When the import had reached each whole GB.
    reached = [time.monotonic()]
    seconds = in_thread(bring_everywhere)
    for query in itertools.takewhile(lambda _: not seconds.done(), itertools.cycle(QUERIES)):
        asked = time.monotonic()
        total = first.get(f"search?limit=100&group=true&q={query}")["total"]
        searches_ms.append((time.monotonic() - asked) * 1000)
        if total * gigabytes >= count * len(reached):
            reached.append(asked)
        most_mb = max(most_mb, *(memory_mb(pid, "RssAnon") for pid in pids))
        time.sleep(0.25)
    print("Seconds for each imported GB:", *(round(end - start) for start, end in itertools.pairwise(reached)))
    p95_ms = quantiles(searches_ms, n=20)[-1]
    return {"GB": gigabytes, "s per GB": seconds.result() / gigabytes, "most MB": most_mb, "search p95 ms": p95_ms}
