"""How well descriptions find public pictures, beside the tags of the ResNet, and what that costs in a large library.

descriptions.tsv has the pictures and the searches. The sets `games` and `samples` chose the cut-off, so they are
measured only if `TUNING` names one. Most of the samples are in ../shared.
"""

import csv
import hashlib
import io
import json
import os
import re
import statistics
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from PIL import Image, ImageOps

from bench.support import system
from bench.support.device import Device, Server
from bench.support.folders import files_below, temporary
from bench.support.results import Json, Result, Row, titled_tables
from bench.support.settings import CACHE, PROGRAMS, SHARED, TOOLS, amount
from bench.support.timing import milliseconds

MODELS = ["test-models/libonnxruntime.so", "test-models/things", "test-models/faces", "test-siglip2/siglip2"]
FINDINGS = "recognised/findings"
RESTING_S = 130

Pictures = set[str]


@dataclass
class Search:
    english: str
    german: str
    right: Pictures
    # These count neither as right nor as wrong.
    unclear: Pictures


def measure(stack: ExitStack) -> Result:
    tuning = os.environ.get("TUNING")
    photos = amount("DESCRIBED", 100_000)
    wanted, searches = labels(tuning or "test")
    sources = [TOOLS / "bench-pictures"]
    if tuning:
        sources += [SHARED / "public-photos", SHARED / "photos"]
    work = temporary(stack)
    # The folder's name can be searched too, so it is not a word.
    folder = work / "1"
    pictures = collect(wanted, sources, folder)

    small = Device(work, "small", inherits_models=False)
    small.init()
    small.run("import", folder)
    server = ServerWithModels(stack, small)
    tables = {"Analysis": analyse(server, len(pictures))}
    server.wait_until_idle()
    memory = {"MB after the analysis": server.mb("VmRSS")}
    system.reset_peak_memory(server.pid)
    title = f"{len(searches)} searches in {len(pictures)} of {len(wanted)} public pictures (model-labelled)"
    tables[title] = qualities(server, searches, pictures)
    tables["More like this"] = neighbours(server, small.library / FINDINGS, searches)
    tables["Memory with these pictures"] = [memory | {"peak MB while searching": server.mb("VmHWM")}]
    server.stop()
    print(titled_tables("## So far", tables))

    large = Device(work, "large", inherits_models=False)
    generate_with_findings(large, small.library / FINDINGS, photos)
    tables[f"{photos:,} photos"] = search_costs(ServerWithModels(stack, large), searches)
    return Result(tables, titled_tables("## Descriptions", tables))


def labels(name: str) -> tuple[Pictures, list[Search]]:
    """All pictures of a set, which its first row lists, and its searches."""
    rows = []
    for line in Path(__file__).with_suffix(".tsv").read_text().splitlines():
        if line.startswith(f"{name}\t"):
            english, german, right, unclear = (line + "\t\t").split("\t")[1:5]
            rows.append(Search(english, german, set(right.split()), set(unclear.split())))
    if not rows:
        raise ValueError(f"there is no set '{name}': TUNING can be games or samples")
    return rows[0].right, rows[1:]


def contents(folders: list[Path]) -> Iterator[bytes]:
    for path in (path for folder in folders for path in files_below(folder)):
        if path.suffix == ".rcc":  # GCompris keeps its pictures in resource files of Qt, without compression.
            content = path.read_bytes()
            for found in re.finditer(rb"RIFF(....)WEBP", content, re.DOTALL):
                yield content[found.start() : found.start() + 8 + int.from_bytes(found[1], "little")]
        elif path.suffix.lower() in {".jpg", ".jpeg", ".png", ".webp"}:
            yield path.read_bytes()


def collect(wanted: Pictures, folders: list[Path], to: Path) -> Pictures:
    """Saves the pictures without their metadata, and under numbers, so that only their pixels can be found."""
    to.mkdir()
    for content in contents(folders):
        if (name := hashlib.sha256(content).hexdigest()[:6]) in wanted:
            picture = ImageOps.exif_transpose(Image.open(io.BytesIO(content))).convert("RGBA")
            picture = Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture).convert("RGB")
            picture.thumbnail((1600, 1600))
            picture.info.clear()
            picture.save(to / f"{int(name, 16)}.jpg", quality=92)
    return {picture_of(path.name) for path in to.iterdir()}


def picture_of(file_name: str) -> str:
    return f"{int(Path(file_name).stem):06x}"


class ServerWithModels(Server):
    def __init__(self, stack: ExitStack, device: Device) -> None:
        models = device.library / "models"
        models.mkdir(exist_ok=True)
        for path in MODELS:
            (models / Path(path).name).symlink_to(CACHE / path)
        super().__init__(stack, device)

    def get(self, path: str, **query: object) -> Json:
        with closing(self.new_client()) as client:
            return client.get(path, **query)

    def found(self, query: str, **more: object) -> Pictures:
        return {picture_of(one["name"]) for one in self.get("search", q=query, limit=20000, **more)["photos"]}

    def mb(self, field: str) -> int:
        return round(system.memory_mb(self.pid, field))

    def wait_until_idle(self) -> None:
        """Waits for five seconds in which it uses less than a twentieth of a core."""
        ticks = -os.sysconf("SC_CLK_TCK")
        deadline = time.monotonic() + 900
        while time.monotonic() < deadline:
            before = ticks
            ticks = sum(map(int, Path(f"/proc/{self.pid}/stat").read_text().split()[13:15]))
            if ticks - before < os.sysconf("SC_CLK_TCK") / 4:
                return
            time.sleep(5)
        raise TimeoutError("the device does not become idle")


def analyse(server: ServerWithModels, count: int) -> list[Row]:
    """Waits for the jobs, which run one after the other."""
    rows = []
    for name in ("faces", "scenes", "things"):
        first: tuple[float, int] | None = None
        while (done := next(job for job in server.get("recognition")["jobs"] if job["job"] == name)["done"]) < count:
            first = first or ((time.monotonic(), done) if done else None)
            time.sleep(0.5)
        assert first
        ms = round((time.monotonic() - first[0]) / (count - first[1]) * 1000)
        rows.append({"job": name, "ms a photo": ms, "peak MB so far": server.mb("VmHWM")})
    return rows


def quality(searches: list[Search], answers: list[Pictures], pictures: Pictures) -> Row:
    results = [(answer - one.unclear, one.right & pictures) for one, answer in zip(searches, answers, strict=True)]
    hits = sum(len(found & right) for found, right in results)
    found = sum(len(found) for found, _ in results)
    right = sum(len(right) for _, right in results)
    each = statistics.mean(len(found & right) / len(right) for found, right in results if right)
    shares = {"precision": hits / max(found, 1), "recall": hits / right, "mean recall of a search": each}
    return {"right": f"{hits} of {right}", "wrong": found - hits} | {name: f"{one:.0%}" for name, one in shares.items()}


def qualities(server: ServerWithModels, searches: list[Search], pictures: Pictures) -> list[Row]:
    ways: dict[str, Callable[[str], Pictures]] = {
        "tags of the ResNet": server.found,
        "`about:`": lambda text: server.found(f'about:"{text}"'),
        "the search box: tags and guesses": lambda text: server.found(text) | server.found(text, guesses="true"),
    }
    rows = []
    for language in ("English", "German"):
        texts = [search.english if language == "English" else search.german for search in searches]
        for way, find in ways.items():
            answers = [find(text) for text in texts]
            rows.append({"language": language, "found by": way} | quality(searches, answers, pictures))
    return rows


def neighbours(server: ServerWithModels, findings: Path, searches: list[Search]) -> list[Row]:
    """How often the most similar picture is a right answer to the same search."""
    names = {one["id"]: picture_of(one["name"]) for one in server.get("search", limit=20000)["photos"]}
    lines = system.run(PROGRAMS / "findings_bench", findings).splitlines()
    rows = []
    for job, model in (("things", "ResNet"), ("scenes", "SigLIP 2")):
        records = {names[photo]: values for photo, kind, values in map(json.loads, lines) if kind == job}
        order = list(records)
        vectors = np.array(list(records.values()), float)
        vectors /= np.linalg.norm(vectors, axis=1, keepdims=True)
        nearest = dict(zip(order, (vectors @ vectors.T - 2 * np.eye(len(order))).argmax(1), strict=True))
        groups = [one for one in searches if len(one.right) > 1]
        hits = [order[nearest[name]] in one.right | one.unclear for one in groups for name in one.right & set(order)]
        rows.append({"model": model, "pictures": len(hits), "nearest shows the same": f"{statistics.mean(hits):.0%}"})
    return rows


def generate_with_findings(device: Device, findings: Path, photos: int) -> None:
    """A generated library whose photos have the findings of the real ones."""
    device.generate_ledger(photos)
    listing = device.run("search", "--csv", "").lstrip("\ufeff")
    ids = "\n".join(row["id"] for row in csv.DictReader(listing.splitlines()))
    system.run(PROGRAMS / "findings_bench", findings, device.library / FINDINGS, input=ids)


def search_costs(server: ServerWithModels, searches: list[Search]) -> list[Row]:
    def ms(search: Search, guesses: str = "true") -> float:
        return milliseconds(server.get, "search", q=search.english, limit=300, group="true", guesses=guesses)

    server.get("recognition")
    server.get("face-groups")
    server.wait_until_idle()
    exact_ms = [ms(search, guesses="false") for search in searches]
    before_mb = server.mb("VmRSS")
    first_ms = ms(searches[0])
    system.reset_peak_memory(server.pid)
    further_ms = []
    own_mb = []
    for search in searches[1:]:
        further_ms.append(ms(search))
        own_mb.append(server.mb("RssAnon"))
    again_ms = [ms(search) for search in searches]
    figures = {
        "MB before": before_mb,
        "first search by description, ms": first_ms,
        "further ones, median ms": statistics.median(further_ms),
        "slowest of them, ms": max(further_ms),
        "the same again, median ms": statistics.median(again_ms),
        "their exact matches, median ms": statistics.median(exact_ms),
        "peak MB while searching": server.mb("VmHWM"),
        "of these not backed by files": max(own_mb),
    }
    time.sleep(RESTING_S)
    figures[f"MB after {RESTING_S} s"] = server.mb("VmRSS")
    return [{"": name, "figure": round(figure)} for name, figure in figures.items()]
