"""Imports real JPEGs while a second device copies them, the backup stores them, and a client searches.

It runs with 1 GB and with a larger size, and needs four and a half times that size in the temporary folder.
If `SOURCES` names a folder on another disk, the files to import go there, and 3.4 times is enough.
"""

import argparse
import itertools
import json
import os
import re
import shutil
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from statistics import mean, quantiles

from bench_camera_files import JPEG, write_copies
from bench_machines import PORTS, seconds_until, seconds_until_all_exist, two_pcs

QUERIES = ("", "canon", "2018", "nik")
SOURCES = os.environ.get("SOURCES")
ROOM_PER_GB = 3.4e9 if SOURCES else 4.5e9


def memory_mb(pid: int) -> float:
    return int(re.findall(r"RssAnon:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) * 1024e-6


def measure(stack: ExitStack, program: str, gigabytes: int) -> dict[str, float]:
    first, second = two_pcs(stack, program)
    count = round(gigabytes * 1e9 / mean(photo.stat().st_size for photo in JPEG))
    photos = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=SOURCES)), "photos")
    write_copies(JPEG, photos, count)
    os.sync()
    first.kinfolio("init", "--name", "Bench", "--device", "First")
    pids = [first.serve(PORTS[0])]
    second.kinfolio("join", first.kinfolio("invite")["invitation"], "--device", "Second")
    pids.append(second.serve(PORTS[1]))
    seconds_until(lambda: all(one["role"] == "voter" for one in first.get("ledger")["members"]))
    first.start_backup()

    def bring_everywhere() -> float:
        began = time.monotonic()
        ids = first.kinfolio("import", str(photos))["ids"]
        assert len(ids) == count
        seconds_until_all_exist(second.originals(ids))
        seconds_until(lambda: first.backed_up() == count)
        return time.monotonic() - began

    searches_ms, most_mb = [], 0.0
    # When the import had reached each whole GB.
    reached = [time.monotonic()]
    with ThreadPoolExecutor() as thread:
        seconds = thread.submit(bring_everywhere)
        for query in itertools.takewhile(lambda _: not seconds.done(), itertools.cycle(QUERIES)):
            asked = time.monotonic()
            total = first.get(f"search?limit=100&group=true&q={query}")["total"]
            searches_ms.append((time.monotonic() - asked) * 1000)
            if total * gigabytes >= count * len(reached):
                reached.append(asked)
            most_mb = max(most_mb, *map(memory_mb, pids))
            time.sleep(0.25)
    print("Seconds for each imported GB:", *(round(end - start) for start, end in itertools.pairwise(reached)))
    p95_ms = quantiles(searches_ms, n=20)[-1]
    return {"GB": gigabytes, "s per GB": seconds.result() / gigabytes, "most MB": most_mb, "search p95 ms": p95_ms}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kinfolio", required=True)
    parser.add_argument("--report", required=True, type=Path)
    parser.add_argument("--gigabytes", required=True, type=int, help="less is used if the disk is too small")
    args = parser.parse_args()
    largest = min(args.gigabytes, int(shutil.disk_usage(tempfile.gettempdir()).free / ROOM_PER_GB))
    if os.geteuid() != 0 or largest < 1:
        print("The household was not measured: it needs root and 5 GB of room.")
        return
    rows = []
    for gigabytes in sorted({1, largest}):
        with ExitStack() as stack:
            rows.append(measure(stack, args.kinfolio, gigabytes))
    lines = [list(rows[0]), ["---"] * len(rows[0]), *([f"{value:.0f}" for value in row.values()] for row in rows)]
    text = "# Import, sync and backup at once\n\n" + "".join(f"| {' | '.join(cells)} |\n" for cells in lines)
    (args.report / "household.json").write_text(json.dumps(rows, indent=2) + "\n")
    (args.report / "household.md").write_text(text)
    print(text)


if __name__ == "__main__":
    main()
