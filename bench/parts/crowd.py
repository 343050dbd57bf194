"""A library whose photos are all from one month: its pages, and one tag on all of them, which is then undone.

Meanwhile a second client browses, searches and reads the progress. Version 0.4 takes turns with this one, each with a
library of its own. Each round adds to the history of that library, and the next start compacts its catalogue.
"""

import random
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from bench.support import folders, released, system
from bench.support.client import Client
from bench.support.device import CROWDED_MONTH, Device, Server, generate_indexed_library
from bench.support.released import VERSION_0_4
from bench.support.results import Json, Result, Row, document, table
from bench.support.rounds import alternate, spread, with_range
from bench.support.settings import KINFOLIO, amount
from bench.support.timing import milliseconds, sampling, seconds

PAGE = 500
PAUSE_S = 0.25
TITLES = {
    "start_s": "start, s",
    "tag_shown_s": "the tag shows after, s",
    "tag_found_s": "it is found after, s",
    "undo_shown_s": "its undo shows after, s",
    "undo_found_s": "it is found after, s",
    "page_ms": "slowest page meanwhile, ms",
    "search_s": "slowest search meanwhile, s",
    "steps": "steps of progress",
    "most_mb": "most memory, MB",
    "catalogue_mb": "catalogue afterwards, MB",
}


def measure(stack: ExitStack) -> Result:
    records = amount("RECORDS", 1_000_000)
    programs = {"kinfolio": KINFOLIO}
    if program := released.program(VERSION_0_4):
        programs[VERSION_0_4] = program
    devices = {name: crowded_device(stack, program, records) for name, program in programs.items()}
    runs = alternate({name: partial(tag_and_undo, device, records) for name, device in devices.items()})
    summaries = {name: {key: spread(run[key] for run in some) for key in TITLES} for name, some in runs.items()}
    figures = {"photos": records, "programs": summaries}
    return Result(figures, markdown(figures))


def crowded_device(stack: ExitStack, program: Path, records: int) -> Device:
    work = folders.temporary(stack)
    generate_indexed_library(work, records, crowd=records)
    return Device(work, program=program)


@dataclass
class Sample:
    """One round of the second client."""

    page_ms: float
    search_s: float
    percent_done: int | None
    memory_mb: float


def tag_and_undo(device: Device, photos: int) -> Row:
    with ExitStack() as stack:
        began = time.monotonic()
        server = Server(stack, device)
        figures = {"start_s": time.monotonic() - began}
        # An older version may have to build an index of its own format first.
        server.wait_until_found({"": photos})
        rows = server.api.get("timeline", group="true")["total"]

        def time_change(name: str, change: Callable[[], object], tagged: int) -> None:
            began = time.monotonic()
            figures[f"{name}_shown_s"] = seconds(change)
            server.wait_until_found({"tag:everything": tagged, "": photos})
            figures[f"{name}_found_s"] = time.monotonic() - began

        tag_all = {"query": "", "change": {"add_tags": ["everything"]}}
        client = server.new_client()
        with sampling(partial(sample, server, client, rows), PAUSE_S) as samples:
            time_change("tag", partial(server.api.post, "edits", tag_all), photos)
            time_change("undo", partial(server.api.post, "undo"), 0)
        client.close()
        server.stop()
    return figures | {
        "page_ms": max(one.page_ms for one in samples),
        "search_s": max(one.search_s for one in samples),
        "steps": len({one.percent_done for one in samples} - {None}),
        "most_mb": max(one.memory_mb for one in samples),
        "catalogue_mb": device.catalogue_mb(),
    }


def sample(server: Server, client: Client, rows: int) -> Sample:
    first = random.randrange(max(1, rows - PAGE))
    page_ms = milliseconds(client.get, f"timeline/{CROWDED_MONTH}?group=true&from={first}&limit={PAGE}")
    search_s = seconds(client.get, "search?limit=100&group=true&q=")
    progress = client.get("ledger").get("changing")
    percent_done = 100 * progress["done"] // max(1, progress["of"]) if progress else None
    return Sample(page_ms, search_s, percent_done, system.memory_mb(server.pid, "RssAnon"))


def markdown(figures: Json) -> str:
    programs = figures["programs"]
    rows = [[title, *(with_range(program[key]) for program in programs.values())] for key, title in TITLES.items()]
    return document(f"# {figures['photos']} photos in one month", table(["", *programs], rows))
