"""One tag on all photos until a search finds it, and its undo, beside SQLite with FTS5.

Each round begins with the same library. SQLite keeps no history, and is told which rows to write.
"""

import shutil
import time
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from bench.support import folders, sqlite_search, system
from bench.support.device import Device, Server, generate_indexed_library
from bench.support.results import Json, Result, Row, document, expect, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.settings import amount

TAG = "everything"


def measure(stack: ExitStack) -> Result:
    records = amount("TAGGED", 100_000)
    work = folders.temporary(stack)
    generate_indexed_library(work / "device", records, crowd=records)
    sqlite_search.create(work / "untouched.db", work / "device/records.jsonl")
    runs = alternate({"kinfolio": partial(kinfolio, work, records), "SQLite": partial(sqlite, work)})
    figures = {"photos": records, "programs": {name: summary(runs["kinfolio"], some) for name, some in runs.items()}}
    return Result(figures, markdown(figures))


def kinfolio(work: Path, records: int) -> Row:
    folders.remove(work / "device")
    # A copy of a library may have no vote, and its edits would stay pending.
    generate_indexed_library(work / "device", records, crowd=records)
    device = Device(work / "device")
    with ExitStack() as stack:
        server = Server(stack, device)
        expect("photos", server.count(""), records)
        system.wait_until_idle(server.pid)
        before_mb = device.catalogue_mb()
        memory = system.MemoryWatch(stack, server.pid)

        def until_found(route: str, body: Json, count: int) -> float:
            began = time.monotonic()
            server.api.post(route, body)
            server.wait_until_found({f"tag:{TAG}": count})
            took = time.monotonic() - began
            system.wait_until_idle(server.pid)
            return took

        tag_s = until_found("edits", {"query": "", "change": {"add_tags": [TAG]}}, records)
        undo_s = until_found("undo", None, 0)
        growth = device.catalogue_mb() / before_mb - 1
        return {"tag_s": tag_s, "undo_s": undo_s, "growth_percent": 100 * growth, "most_mb": memory.most_mb()}


def sqlite(work: Path) -> Row:
    path = work / "sqlite.db"
    shutil.copy(work / "untouched.db", path)
    tag_s, undo_s = sqlite_search.tag_all_and_undo(path, TAG)
    growth = path.stat().st_size / (work / "untouched.db").stat().st_size - 1
    return {"tag_s": tag_s, "undo_s": undo_s, "growth_percent": 100 * growth}


def summary(own: list[Row], runs: list[Row]) -> Row:
    figures = {name: spread(run[name] for run in runs) for name in runs[0]}
    for work in ("tag", "undo"):
        figures[f"{work}_speedup"] = speedup([run[f"{work}_s"] for run in own], [run[f"{work}_s"] for run in runs])
    return figures


def markdown(figures: Json) -> str:
    rows = [
        {
            "program": name,
            "tag, s": with_range(program["tag_s"]),
            "Kinfolio is, ×": "" if name == "kinfolio" else with_range(program["tag_speedup"]),
            "undo, s": with_range(program["undo_s"]),
            "and there, ×": "" if name == "kinfolio" else with_range(program["undo_speedup"]),
            "the file grows by, %": with_range(program["growth_percent"]),
            "most memory, MB": with_range(program["most_mb"]) if "most_mb" in program else "",
        }
        for name, program in figures["programs"].items()
    ]
    return document(f"# One tag on {figures['photos']} photos", keyed_table(rows))
