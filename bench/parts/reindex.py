"""The most memory that `kinfolio reindex` uses, for libraries of several sizes.

Pages of the index's files are counted separately, because the system can take them back.
"""

import subprocess
import time
from contextlib import ExitStack

from bench.support import folders, system
from bench.support.device import Device, generate_indexed_library
from bench.support.results import Result, Row, document, expect, table

RECORDS = (10_000, 30_000, 100_000)
PAUSE_S = 0.02


def measure(_stack: ExitStack) -> Result:
    sizes = [reindex(records) for records in RECORDS]
    head = ["photos", "own memory, MB", "with pages of files, MB", "seconds"]
    rows = [[size["records"], round(size["own_mb"]), round(size["all_mb"]), f"{size['seconds']:.1f}"] for size in sizes]
    return Result({"sizes": sizes}, document("# Reindex", table(head, rows)))


def reindex(records: int) -> Row:
    with ExitStack() as stack:
        work = folders.temporary(stack)
        generate_indexed_library(work, records)
        device = Device(work)
        began = time.monotonic()
        process = system.start(stack, *device.command, "reindex", env=device.env, stdout=subprocess.DEVNULL)
        own_mb = 0.0
        all_mb = 0.0
        time.sleep(PAUSE_S)
        while process.poll() is None:
            own_mb = max(own_mb, system.memory_mb(process.pid, "RssAnon"))
            all_mb = max(all_mb, system.memory_mb(process.pid, "VmHWM"))
            time.sleep(PAUSE_S)
        expect("exit code of reindex", process.returncode, 0)
        return {"records": records, "own_mb": own_mb, "all_mb": all_mb, "seconds": time.monotonic() - began}
