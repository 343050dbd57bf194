"""A library whose photos are all from one month: its pages, and one tag on all of them, which is then undone.

Meanwhile a second client browses, searches and reads the progress. Each round adds to the history of the library, and
the next start compacts its catalogue.
"""

import random
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import CROWDED_MONTH, Device, Server, generate_indexed_library
from bench.support.results import Json, Result, Row, document, table
from bench.support.rounds import alternate, spread, with_range
from bench.support.settings import amount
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
    work = folders.temporary(stack)
    generate_indexed_library(work, records, crowd=records)
    runs = alternate({"kinfolio": partial(tag_and_undo, Device(work), records)})["kinfolio"]
    figures = {"photos": records} | {key: spread(run[key] for run in runs) for key in TITLES}
    return Result(figures, markdown(figures))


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
    rows = [[title, with_range(figures[key])] for key, title in TITLES.items()]
    return document(f"# {figures['photos']} photos in one month", table(["", "kinfolio"], rows))
