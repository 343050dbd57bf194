"""A start without catalogue and index until the first search is answered.

Each round also rebuilds a library of ten times the size.
"""

import time
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from bench.support import folders, system
from bench.support.device import Device, Server, generate_indexed_library
from bench.support.results import Json, Result, Row, document, expect, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.settings import amount

LARGER = "kinfolio, ten times as many"


def measure(stack: ExitStack) -> Result:
    records = amount("REBUILT", 100_000)
    small = folders.temporary(stack)
    large = folders.temporary(stack)
    generate_indexed_library(small, records)
    generate_indexed_library(large, 10 * records)
    runs = alternate({"kinfolio": partial(rebuild, small, records), LARGER: partial(rebuild, large, 10 * records)})
    own = [1 / run["records_per_s"] for run in runs["kinfolio"]]
    summaries = {
        name: {key: spread(run[key] for run in some) for key in some[0]}
        | {"share": speedup([1 / run["records_per_s"] for run in some], own)}
        for name, some in runs.items()
    }
    figures = {"records": records, "programs": summaries}
    return Result(figures, markdown(figures))


def rebuild(work: Path, records: int) -> Row:
    device = Device(work)
    device.delete_catalogue_and_index()
    with ExitStack() as stack:
        memory = system.MemoryWatch(stack)
        began = time.monotonic()
        server = Server(stack, device, started=memory.add)
        opened_s = time.monotonic() - began
        expect("photos", server.count(""), records)
        took = time.monotonic() - began
        most_mb = memory.most_mb()
        server.stop()
    return {"opened_s": opened_s, "seconds": took, "records_per_s": records / took, "most_mb": most_mb}


def markdown(figures: Json) -> str:
    programs = figures["programs"]
    rows = [
        {
            "program": name,
            "open after, s": with_range(program["opened_s"]),
            "searches after, s": with_range(program["seconds"]),
            "records/s": with_range(program["records_per_s"]),
            "most memory, MB": with_range(program["most_mb"]),
        }
        for name, program in programs.items()
    ]
    share = f"With ten times as many, the rate is {with_range(programs[LARGER]['share'])} times as high."
    return document(f"# Rebuilding from {figures['records']} records", keyed_table(rows), share)
