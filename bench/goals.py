"""The beginning of the report: each figure beside its row in the table "Goals" of the documentation."""

import math
import re
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from bench.parts.rebuild import LARGER
from bench.support.results import Json, document, table, three_digits, verdict
from bench.support.rounds import with_range

DOCUMENTATION = Path("docs/internals/performance.md")
# Runs on one machine differ by up to this share.
NOISE = 0.2


class Figure(NamedTuple):
    value: float
    beside: str = ""


def ratio(own: float, other: float, unit: str) -> Figure:
    return Figure(own / other, f"{three_digits(own)} against {three_digits(other)} {unit}")


def beside(own: float, peer: str, other: float) -> Figure:
    return Figure(own, f"{peer} {three_digits(other)}")


def of_rounds(figure: Json) -> Figure:
    return Figure(figure["median"], with_range(figure))


def writes(part: Json, clients: int) -> Figure:
    return of_rounds(next(load for load in part["beside"] if load["clients"] == clients)["ratio"])


def slowest_network(part: Json) -> Figure:
    return min(of_rounds(row["ratio"]) for row in part)


def imported(part: Json, peer: str = "vipsthumbnail") -> Figure:
    return of_rounds(part["ratio"][peer])


def transferred(part: Json, work: str, files: int = 334) -> Figure:
    """The first case of each kind is the one without delay."""
    return of_rounds(next(case for case in part["cases"] if (case["work"], case["files"]) == (work, files))["ratio"])


def of_program(program: str, name: str) -> Callable[[Json], Figure]:
    return lambda part: of_rounds(part["programs"][program][name])


def longest_pause(part: Json) -> Figure:
    return beside(max(part["gaps_ms"]["kinfolio"]), "etcd", max(part["gaps_ms"]["etcd"]))


def slowest_search(part: Json, name: str | None = None) -> Figure:
    """The p99 of the kind of question with this name, or of the slowest kind."""
    kinds = [kind for kind in part["kinds"] if name in {None, kind["kind"]}]
    return max(of_rounds(kind["kinfolio"]["p99_ms"]) for kind in kinds)


def memory_growth(part: Json) -> Figure:
    return ratio(part["sizes"][-1]["own_mb"], part["sizes"][0]["own_mb"], "MB")


def idle(part: Json, name: str) -> Figure:
    return beside(part["connected"][name], "etcd", part["etcd"][name])


def slowest_heic(part: Json) -> Figure:
    return beside(part["heic"]["max_ms"], "JPEG", part["jpeg"]["max_ms"])


def first_offline(part: Json) -> Figure:
    return beside(part["offline_s"], "from the PC", part["online_s"])


# The first column in the documentation, the part that measures it, and where its figure is in that part's result.
GOALS: list[tuple[str, str, Callable[[Json], Figure]]] = [
    ("ledger with 256 clients, × etcd", "ledger", lambda part: writes(part, 256)),
    ("ledger with 1 client, × etcd", "ledger", lambda part: writes(part, 1)),
    ("import, × sharp", "import", lambda part: imported(part, "sharp")),
    ("import, × vipsthumbnail", "import", imported),
    ("import of camera JPEGs, × vipsthumbnail", "jpeg", imported),
    ("import of HEIC photos, × vipsthumbnail", "heic", imported),
    ("HEIC photos stored and on the timeline, per second", "heic", lambda part: Figure(part["timeline_per_s"])),
    ("1 GB to a new device, × Syncthing", "transfers", lambda part: transferred(part, "sync")),
    ("1 GB into an encrypted folder and read back, × restic", "transfers", lambda part: transferred(part, "backup")),
    ("2,000 small files into that folder, × restic", "transfers", lambda part: transferred(part, "backup", 2000)),
    ("search during import, sync and backup, p95 ms", "household", lambda part: Figure(part[-1]["search p95 ms"])),
    ("one tag on 100,000 photos until it is found, × SQLite", "tagging", of_program("SQLite", "tag_speedup")),
    ("its undo, × SQLite", "tagging", of_program("SQLite", "undo_speedup")),
    ("growth of the catalogue by both, %", "tagging", of_program("kinfolio", "growth_percent")),
    ("one tag on a million photos until it shows, s", "crowd", lambda part: of_rounds(part["tag_shown_s"])),
    ("longest pause when one of three nodes is killed, ms", "ledger", longest_pause),
    ("rebuilding from a million, share of the rate with 100,000", "rebuild", of_program(LARGER, "share")),
    ("rebuilding from a million, records/s", "rebuild", of_program(LARGER, "records_per_s")),
    ("slowest kind of search in a million photos, p99 ms", "search", slowest_search),
    ("a search for trips or home in them, p99 ms", "search", lambda part: slowest_search(part, "trips and home")),
    (
        "slowest search while the index is behind a million changes, s",
        "crowd",
        lambda part: of_rounds(part["search_s"]),
    ),
    (
        "faces and descriptions, × ONNX Runtime alone",
        "recognition",
        of_program("ONNX Runtime alone", "speedup_of_larger"),
    ),
    ("memory of `reindex`, 100,000 ÷ 10,000 photos", "reindex", memory_growth),
    ("window with 100,000 photos until the first thumbnail, s", "window", lambda part: Figure(part["script_s"])),
    ("one of three idle devices, % of a core", "idle", lambda part: idle(part, "cpu_percent")),
    ("one of three idle devices, wake-ups a second", "idle", lambda part: idle(part, "wakeups_per_s")),
    ("originals at 1 and 10 Mbit/s, × plain TCP", "network", slowest_network),
    ("slowest edit meanwhile, s", "network", lambda part: Figure(max(row["edit_s"] for row in part))),
    ("start of a ZIP of 5 GB, s", "copies", lambda part: Figure(part["zip"]["start_s"])),
    ("more memory for that ZIP, MB", "copies", lambda part: Figure(part["zip"]["more_mb"])),
    ("slowest HEIC photo until it is sharp, ms", "copies", slowest_heic),
    ("phone with 20,000 photos and no PC until the first thumbnail, s", "offline", first_offline),
    ("its storage, share of the chosen size", "offline", lambda part: ratio(part["used_mb"], part["chosen_mb"], "MB")),
    ("its contact without changes, kB", "offline", lambda part: Figure(part["contact_kb"])),
    ("first build, processor minutes", "building", lambda part: of_rounds(part["processor_minutes"])),
]


def markdown(parts: dict[str, Json]) -> str:
    rows = [goal_row(work, figure_of(parts[part]) if part in parts else None) for work, part, figure_of in GOALS]
    return document(
        "# Goals",
        f'"same" is within {NOISE * 100:.0f} % of the documented figure. '
        "That holds only for its machine and for the default sizes.",
        table(["work", "now", "beside", "goal", "documented", ""], rows),
    )


def goal_row(work: str, figure: Figure | None) -> list[str]:
    goal, documented = documented_cells(work)
    if figure is None:
        return [work, "not run", "", goal, documented, ""]

    def gain(other: float) -> float:
        """Above 1 if the figure is better than the other one."""
        if goal.startswith("≥"):
            return figure.value / other
        return other / figure.value if figure.value else math.inf

    limit = number_in(goal)
    before = number_in(documented)
    judged_goal = f"{goal}: {verdict(gain(limit) >= 1)}" if limit else goal
    change = trend(gain(before)) if before else ""
    return [work, three_digits(figure.value), figure.beside, judged_goal, documented, change]


def trend(gain: float) -> str:
    if gain < 1 - NOISE:
        return "**WORSE**"
    return "better" if gain > 1 + NOISE else "same"


def documented_cells(work: str) -> tuple[str, str]:
    """The goal and the measured figure."""
    for line in DOCUMENTATION.read_text().splitlines():
        match [cell.strip() for cell in line.split("|")]:
            case ["", name, goal, measured, ""] if name == work:
                return goal, measured
    raise LookupError(f'{DOCUMENTATION} has no goal for "{work}"')


def number_in(cell: str) -> float | None:
    found = re.search(r"\d[\d,.]*", cell)
    return float(found[0].replace(",", "")) if found else None
