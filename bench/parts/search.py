"""How fast a million generated records are indexed, opened and searched, and how much memory that takes.

SQLite gets the same records and questions. Where a question means the same to both, they must find the same.
"""

import json
from contextlib import ExitStack

from bench.support import folders, sqlite_search, system
from bench.support.device import Device, generate_indexed_library
from bench.support.results import Json, Result, Row, document, keyed_table, megabytes, table, verdict
from bench.support.settings import PROGRAMS, SEED, amount

GOAL_P95_MS = 20
GOAL_RECORDS_PER_S = 20_000
GOAL_NAMING_US = 20
GOAL_OPENED_MS = 1_000
GOAL_RSS_BYTES = 600e6


def measure(stack: ExitStack) -> Result:
    records = amount("RECORDS", 1_000_000)
    rounds = amount("QUESTIONS", 300)
    work = folders.temporary(stack)
    made = generate_indexed_library(work, records)
    asked = system.run_json(PROGRAMS / "search_bench", "ask", work, records, SEED, rounds, env=Device(work).env)
    print(json.dumps(asked))
    sqlite = sqlite_search.create(work / "sqlite.db", work / "records.jsonl")
    sqlite_times, differences = sqlite_search.answer_all(work / "sqlite.db", work / "questions.jsonl")
    figures = {
        "records": made["records"],
        "seed": SEED,
        "rounds": asked["rounds"],
        "cores": system.CORES,
        "cpu": system.processor(),
        "made": made,
        "opened_ms": asked["opened_ms"],
        "memory_opened_bytes": asked["memory_opened_bytes"],
        "memory_bytes": asked["memory_bytes"],
        "sqlite": sqlite | {"differing": len(differences), "differ": differences[:20]},
        "kinds": [compare(kind, times, sqlite_times.get(kind)) for kind, times in asked["kinds"].items()],
    }
    result = Result(figures, markdown(figures, (work / "records.jsonl").stat().st_size))
    if differences:
        result.failure = f"SQLite found something else {len(differences)} times, as in {json.dumps(differences[0])}"
    return result


def compare(kind: str, own: Row, sqlite: Row | None) -> Row:
    ratio = own["p95_ms"] / sqlite["p95_ms"] if sqlite else None
    return {"kind": kind, "kinfolio": own, "sqlite": sqlite, "ratio": ratio, "goal_p95_ms": GOAL_P95_MS}


def markdown(figures: Json, records_bytes: int) -> str:
    made = figures["made"]
    sqlite = figures["sqlite"]
    return document(
        "# Search",
        f"{made['records']} generated records on {system.hardware()}, seed {SEED}, "
        f"each question {figures['rounds']} times with other values. An answer\n"
        "is how many there are, the first hundred with their records, and the facets of all; "
        f"SQLite {sqlite['version']} (FTS5, R*Tree) counts no\n"
        "facets and brings words by time, not by how well they fit. It found the same wherever both mean the same.",
        keyed_table([kind_row(kind) for kind in figures["kinds"]]),
        goals_table(figures),
        "The catalogue, which the index reads, was made from the ledger at "
        f"{made['catalog_records_per_s']:.0f} records/s: from ledger to answers {made['records_per_s']:.0f}; SQLite\n"
        f"took in {sqlite['records_per_s']}.",
        f"On disk: ledger {megabytes(made['ledger_bytes'])}, catalogue {megabytes(made['catalog_bytes'])}, "
        f"index {megabytes(made['index_bytes'])}; SQLite {megabytes(sqlite['bytes'])}, "
        f"of the records given to it {megabytes(records_bytes)}.",
    )


def kind_row(kind: Row) -> Row:
    def percentiles(times: Row) -> str:
        return " · ".join(f"{times[name]:.1f}" for name in ("p50_ms", "p95_ms", "p99_ms"))

    return {
        "asked": kind["kind"],
        "found, mean": round(kind["kinfolio"]["found_mean"]),
        "kinfolio p50 · p95 · p99 ms": percentiles(kind["kinfolio"]),
        "SQLite p50 · p95 · p99 ms": percentiles(kind["sqlite"]) if kind["sqlite"] else "cannot say it",
        "p95 is, to SQLite's": f"{kind['ratio']:.2f} ×" if kind["ratio"] else "",
        "goal, p95 ms": f"< {GOAL_P95_MS}",
        "": verdict(kind["kinfolio"]["p95_ms"] < GOAL_P95_MS),
    }


def goals_table(figures: Json) -> str:
    indexed = figures["made"]["index_records_per_s"]
    naming_us = figures["made"]["naming_us"]
    opened_ms = figures["opened_ms"]
    memory = figures["memory_bytes"]
    rows = [
        ["indexed, records/s", f"{indexed:.0f}", f"≥ {GOAL_RECORDS_PER_S}", verdict(indexed >= GOAL_RECORDS_PER_S)],
        ["naming a position", f"{naming_us:.1f} µs", f"≤ {GOAL_NAMING_US} µs", verdict(naming_us <= GOAL_NAMING_US)],
        [
            "opened, until the first answer",
            f"{opened_ms:.0f} ms",
            f"≤ {GOAL_OPENED_MS} ms",
            verdict(opened_ms <= GOAL_OPENED_MS),
        ],
        [
            "memory after all questions",
            f"{megabytes(memory['rss'])}, of it {megabytes(memory['own'])} its own "
            f"and {megabytes(memory['files'])} pages of files",
            f"< {megabytes(GOAL_RSS_BYTES)}",
            verdict(memory["rss"] < GOAL_RSS_BYTES),
        ],
    ]
    return table(["", "got", "goal", ""], rows)
