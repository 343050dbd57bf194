"""The same import on a PC that has a majority by itself, and on one of two whose other PC is off.

Then that PC is switched on. The pictures are tiny, so that the records are most of the work.
"""

import math
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median

from bench.support import folders, system
from bench.support.client import Client, UnixConnection
from bench.support.device import ANY_PORT, Device, Server, all_vote
from bench.support.photos import write_tiny_jpegs
from bench.support.results import Json, Result, Row, document, table, three_digits
from bench.support.settings import amount
from bench.support.timing import milliseconds, quantile_high, sampling, seconds, wait_for

STARTS = 9
REQUESTS = 600
# Each start counts the originals and looks for work in the background.
SETTLING_S = 30


class Pc(Device):
    """A device that keeps its port when it is switched off, so that the other one finds it again."""

    def __init__(self, work: Path, name: str) -> None:
        super().__init__(work, name, inherits_models=False)
        self.api = Client(UnixConnection(self.library / "api.sock"))
        self.peer_address = ANY_PORT

    @contextmanager
    def switched_on(self) -> Iterator[list[float]]:
        """Yields samples of its memory, in MB and without pages of files."""
        with ExitStack() as stack:
            server = Server(stack, self, self.peer_address)
            self.peer_address = server.peer_address
            with sampling(lambda: system.memory_mb(server.pid, "RssAnon"), pause_s=0.05) as memory_mb:
                yield memory_mb
            self.api.close()
            server.stop()

    def search(self, query: str) -> int:
        return self.api.get("search", limit=100, q=query)["total"]


def measure(stack: ExitStack) -> Result:
    records = amount("PENDING", 200_000)
    work = folders.temporary(stack)
    photos = work / "photos"
    write_tiny_jpegs(photos, records)
    alone = Pc(work, "alone")
    first = Pc(work, "first")
    second = Pc(work, "second")
    alone.init("--device", "alone")
    first.init("--device", "first")
    with first.switched_on():
        second.join(first)
        with second.switched_on():
            wait_for(lambda: all_vote(first.api.get("ledger")))
            first.run("household", "--placement", "second=on-demand", "--yes")
    figures = {
        "records": records,
        "decided": import_and_use(alone, photos, records),
        "pending": import_and_use(first, photos, records),
        "catch_up": catch_up(first, second, records),
    }
    return Result(figures, markdown(figures))


def import_and_use(pc: Pc, photos: Path, records: int) -> Row:
    with pc.switched_on() as memory_mb:
        import_s = seconds(pc.run, "import", photos)
        import_s += seconds_until(lambda: pc.search("") == records)
    starts_ms = [first_answer_ms(pc) for _ in range(STARTS)]
    with pc.switched_on():
        time.sleep(SETTLING_S)
        months = [month["month"] for month in pc.api.get("timeline")["months"]]
        return {
            "import, records/s": records / import_s,
            "memory during the import, MB": max(memory_mb),
            "start until the first search is answered, ms": median(starts_ms),
            "search, p95 ms": p95_ms(lambda n: pc.search(nth_query(n))),
            "a month of the timeline, p95 ms": p95_ms(lambda n: pc.api.get(f"timeline/{months[n % len(months)]}")),
            "a tag on a seventh of the photos, s": seconds(pc.run, "edit", "camera:model0", "--add-tag", "x", "--yes"),
            "its undo, s": seconds(pc.run, "undo", "--yes"),
        }


def catch_up(first: Pc, second: Pc, records: int) -> Row:
    log_mb = (first.library / "ledger/pending.log").stat().st_size / 1e6
    with first.switched_on() as first_mb, second.switched_on() as second_mb:
        deciding_s = seconds_until(lambda: first.api.get("ledger")["pending"] == 0)
        showing_s = seconds_until(lambda: first.search("is:pending") == 0)
        showing_s += seconds_until(lambda: second.search("") == records)
    return {
        "log_mb": log_mb,
        "deciding_s": deciding_s,
        "showing_s": showing_s,
        "memory_mb": [max(first_mb), max(second_mb)],
    }


def first_answer_ms(pc: Pc) -> float:
    began = time.monotonic()
    with pc.switched_on():
        pc.search("")
        return (time.monotonic() - began) * 1000


def nth_query(n: int) -> str:
    kinds = ["", f"taken:{2005 + n % 19}", f"camera:model{n % 7}", f"img_{n}"]
    return kinds[n % len(kinds)]


def p95_ms(ask: Callable[[int], object]) -> float:
    return quantile_high([milliseconds(ask, n) for n in range(REQUESTS)], 0.95)


def seconds_until(holds: Callable[[], bool]) -> float:
    return seconds(wait_for, holds, pause_s=0.25, limit_s=math.inf)


def markdown(figures: Json) -> str:
    rows = []
    for name, decided in figures["decided"].items():
        pending = figures["pending"][name]
        rows.append([name, *map(three_digits, (decided, pending, pending / decided))])
    after = figures["catch_up"]
    return document(
        f"# {figures['records']} records without a majority",
        table(["", "with a majority", "without", "ratio"], rows),
        f"When the other PC was switched on, the {three_digits(after['log_mb'])} MB of pending edits "
        f"were decided in {three_digits(after['deciding_s'])} s. "
        f"Both PCs found them as decided {three_digits(after['showing_s'])} s later, "
        f"and used at most {' and '.join(map(three_digits, after['memory_mb']))} MB.",
    )
