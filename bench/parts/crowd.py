"""A library whose photos are all from one month: its pages, and one tag on all of them, which is then undone.

Meanwhile a second client browses, searches and reads the progress.
"""

import json
import random
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from dataclasses import dataclass

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import CROWDED_MONTH, Device, Server, generate_indexed_library
from bench.support.results import Json, Result, Row, document, table
from bench.support.settings import amount
from bench.support.timing import milliseconds, quantile_low, sampling, seconds

PAGE = 500
PAUSE_S = 0.25
IDLE_S = 20


def measure(stack: ExitStack) -> Result:
    records = amount("RECORDS", 1_000_000)
    work = folders.temporary(stack)
    generate_indexed_library(work, records, crowd=records)
    library = CrowdedLibrary(stack, Device(work))
    api = library.server.api
    photos = library.server.count("")
    tag_all = {"query": "", "change": {"add_tags": ["everything"]}}
    works = [
        library.observe("nothing", lambda: time.sleep(IDLE_S), {}),
        library.observe("tag all", lambda: api.post("edits", tag_all), {"tag:everything": photos}),
        library.observe("undo", lambda: api.post("undo"), {"tag:everything": 0, "": photos}),
    ]
    library.server.stop()
    restart = {"seconds": seconds(Server, stack, library.device), "catalogue_mb": library.device.catalogue_mb()}
    figures = {"photos": photos, "works": works, "restart": restart}
    return Result(figures, markdown(figures))


@dataclass
class Sample:
    """One round of the second client."""

    page_ms: float
    search_ms: float
    percent_done: int | None
    memory_mb: float


class CrowdedLibrary:
    def __init__(self, stack: ExitStack, device: Device) -> None:
        self.device = device
        self.server = Server(stack, device)
        self.rows = self.server.api.get("timeline", group="true")["total"]

    def observe(self, name: str, change: Callable[[], object], expected: dict[str, int]) -> Row:
        """Runs `change`, and waits until each query finds its number of photos."""
        with closing(self.server.new_client()) as client, sampling(lambda: self.sample(client), PAUSE_S) as samples:
            began = time.monotonic()
            shown_s = seconds(change)
            self.server.wait_until_found(expected)
            found_s = time.monotonic() - began
        figures = {
            "name": name,
            "shown_s": shown_s,
            "found_s": found_s,
            "steps": len({sample.percent_done for sample in samples} - {None}),
            "most_mb": max(sample.memory_mb for sample in samples),
            "catalogue_mb": self.device.catalogue_mb(),
            "page_ms": p95_and_max([sample.page_ms for sample in samples]),
            "search_ms": p95_and_max([sample.search_ms for sample in samples]),
        }
        print(json.dumps(figures))
        return figures

    def sample(self, client: Client) -> Sample:
        first = random.randrange(max(1, self.rows - PAGE))
        page_ms = milliseconds(client.get, f"timeline/{CROWDED_MONTH}?group=true&from={first}&limit={PAGE}")
        search_ms = milliseconds(client.get, "search?limit=100&group=true&q=")
        progress = client.get("ledger").get("changing")
        percent_done = 100 * progress["done"] // max(1, progress["of"]) if progress else None
        return Sample(page_ms, search_ms, percent_done, system.memory_mb(self.server.pid, "RssAnon"))


def p95_and_max(times: list[float]) -> list[float]:
    return [quantile_low(times, 0.95), max(times)]


def markdown(figures: Json) -> str:
    head = [
        "work",
        "shown after, s",
        "found after, s",
        "steps of progress",
        "most memory, MB",
        "catalogue, MB",
        "any page: p95 ms",
        "max ms",
        "search for everything: p95 ms",
        "max ms",
    ]
    rows = []
    for work in figures["works"]:
        numbers = [work[name] for name in ("shown_s", "found_s", "steps", "most_mb", "catalogue_mb")]
        rows.append([work["name"], *map(round, numbers + work["page_ms"] + work["search_ms"])])
    restart = figures["restart"]
    return document(
        f"# {figures['photos']} photos in one month",
        table(head, rows),
        f"The next start took {restart['seconds']:.1f} s, and left a catalogue of {restart['catalogue_mb']:.0f} MB.",
    )
