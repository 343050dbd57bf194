"""How fast a million generated records are indexed, opened and searched, and how much memory that takes.

SQLite takes turns with Kinfolio. It gets the same records and the first questions of each round, because some take it
a second. Where a question means the same to both, they must find the same.
"""

import json
import subprocess
from contextlib import ExitStack
from statistics import median

from bench.support import folders, sqlite_search, system
from bench.support.device import Device, generate_indexed_library
from bench.support.results import Json, Result, Row, document, keyed_table, megabytes, table, verdict
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.settings import PROGRAMS, SEED, amount

GOAL_P99_MS = 20
GOAL_RECORDS_PER_S = 20_000
GOAL_NAMING_US = 20
GOAL_OPENED_MS = 1_000
GOAL_RSS_BYTES = 600e6


def measure(stack: ExitStack) -> Result:
    records = amount("RECORDS", 1_000_000)
    questions = amount("QUESTIONS", 200)
    sqlite_questions = amount("SQLITE_QUESTIONS", 20)
    work = folders.temporary(stack)
    made = generate_indexed_library(work, records)
    command = [PROGRAMS / "search_bench", "ask", work, records, SEED, questions]
    asker = system.start(stack, *command, env=Device(work).env, stdin=subprocess.PIPE)
    sqlite = sqlite_search.create(work / "sqlite.db", work / "records.jsonl")
    differences: list[Row] = []

    def ask_kinfolio() -> Row:
        assert asker.stdin
        asker.stdin.write(b"\n")
        asker.stdin.flush()
        return json.loads(system.first_line(asker))

    def ask_sqlite() -> Row:
        times, more = sqlite_search.answer_some(work / "sqlite.db", work / "questions.jsonl", sqlite_questions)
        differences.extend(more)
        return times

    runs = alternate({"kinfolio": ask_kinfolio, "sqlite": ask_sqlite})
    figures = json.loads(asker.communicate()[0]) | {
        "questions": questions,
        "made": made,
        "sqlite": sqlite | {"questions": sqlite_questions, "differing": len(differences), "differ": differences[:20]},
        "kinds": [compare(kind, runs) for kind in runs["kinfolio"][0]],
    }
    result = Result(figures, markdown(figures, (work / "records.jsonl").stat().st_size))
    if differences:
        result.failure = f"SQLite found something else {len(differences)} times, as in {json.dumps(differences[0])}"
    return result


def compare(kind: str, runs: dict[str, list[Row]]) -> Row:
    own = [run[kind] for run in runs["kinfolio"]]
    sqlite = [run[kind]["p50_ms"] for run in runs["sqlite"] if kind in run]
    return {
        "kind": kind,
        "kinfolio": {name: spread(run[name] for run in own) for name in own[0]},
        "sqlite_p50_ms": median(sqlite) if sqlite else None,
        "speedup": speedup([run["p50_ms"] for run in own], sqlite) if sqlite else None,
    }


def markdown(figures: Json, records_bytes: int) -> str:
    made = figures["made"]
    sqlite = figures["sqlite"]
    return document(
        "# Search",
        f"{made['records']} generated records on {system.hardware()}, seed {SEED}, "
        f"each question {figures['questions']} times a round with other values. An answer\n"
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
    own = kind["kinfolio"]
    return {
        "asked": kind["kind"],
        "found, mean": round(own["found_mean"]["median"]),
        "p50 ms": f"{own['p50_ms']['median']:.1f}",
        "p95 ms": f"{own['p95_ms']['median']:.1f}",
        "p99 ms": with_range(own["p99_ms"]),
        f"below {GOAL_P99_MS} ms": verdict(own["p99_ms"]["median"] < GOAL_P99_MS),
        "slowest, ms": f"{own['max_ms']['high']:.0f}",
        "SQLite p50 ms": f"{kind['sqlite_p50_ms']:.1f}" if kind["speedup"] else "cannot say it",
        "Kinfolio is, ×": with_range(kind["speedup"]) if kind["speedup"] else "",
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
