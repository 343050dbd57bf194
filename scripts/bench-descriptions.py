#!/usr/bin/env python3
"""How well descriptions find public pictures, beside the tags of the ResNet, and what that costs in a large library.

bench-descriptions.tsv has the pictures and the searches. The sets `games` and `samples` chose the cut-off, so they are
measured only with --tuning. Most of the samples are in ../shared.
"""

import argparse
import csv
import hashlib
import io
import json
import os
import re
import statistics
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
from PIL import Image, ImageOps

CACHE = Path(os.environ["KINFOLIO_CACHE"])
Row = dict[str, object]
Pictures = set[str]


@dataclass
class Search:
    english: str
    german: str
    right: Pictures
    # These count neither as right nor as wrong.
    unclear: Pictures


def labels(name: str) -> tuple[Pictures, list[Search]]:
    lines = Path(__file__).with_suffix(".tsv").read_text().splitlines()
    all_of_them, *rows = [(line + "\t\t").split("\t")[1:5] for line in lines if line.startswith(f"{name}\t")]
    return set(all_of_them[2].split()), [
        Search(en, de, set(yes.split()), set(maybe.split())) for en, de, yes, maybe in rows
    ]


def contents(folders: list[Path]) -> Iterator[bytes]:
    for path in (path for folder in folders for path in sorted(folder.rglob("*")) if path.is_file()):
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


class Device:
    def __init__(self, programs: Path, root: Path) -> None:
        self.programs, self.root, self.address, self.pid = programs, root, "", 0
        self.env = os.environ | {"KINFOLIO_DATA": str(root), "XDG_STATE_HOME": str(root.with_name("state"))}
        self.env.pop("KINFOLIO_MODELS", None)

    def run(self, program: str, *arguments: object, given: str = "") -> str:
        command = [self.programs / program, *map(str, arguments)]
        return subprocess.run(command, env=self.env, input=given, stdout=subprocess.PIPE, text=True, check=True).stdout

    @contextmanager
    def serving(self) -> Iterator[None]:
        (self.root / "models").mkdir(exist_ok=True)
        for path in (
            "test-models/libonnxruntime.so",
            "test-models/things",
            "test-models/faces",
            "test-siglip2/siglip2",
        ):
            (self.root / "models" / Path(path).name).symlink_to(CACHE / path)
        command = [self.programs / "kinfolio", "serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]
        with subprocess.Popen(
            command, env=self.env, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
        ) as node:
            try:
                assert node.stdout
                self.address, self.pid = node.stdout.readline().split("api=")[1].split()[0], node.pid
                yield
            finally:
                node.terminate()

    def get(self, path: str, **query: object) -> Any:
        headers = {"Authorization": f"Bearer {(self.root / 'api-token').read_text().strip()}"}
        address = f"http://{self.address}/api/v1/{path}?{urllib.parse.urlencode(query)}"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(urllib.request.Request(address, headers=headers)) as answer:
            return json.load(answer)

    def found(self, query: str, **more: object) -> Pictures:
        return {picture_of(one["name"]) for one in self.get("search", q=query, limit=20000, **more)["photos"]}

    def mb(self, name: str) -> int:
        found = re.search(rf"{name}:\s*(\d+)", Path(f"/proc/{self.pid}/status").read_text())
        assert found
        return round(int(found[1]) * 1024 / 1e6)

    def forget_peak(self) -> None:
        Path(f"/proc/{self.pid}/clear_refs").write_text("5")

    def wait_until_idle(self) -> None:
        """Waits for five seconds in which it uses less than a twentieth of a core."""
        ticks, deadline = -os.sysconf("SC_CLK_TCK"), time.monotonic() + 900
        while time.monotonic() < deadline:
            before, ticks = ticks, sum(map(int, Path(f"/proc/{self.pid}/stat").read_text().split()[13:15]))
            if ticks - before < os.sysconf("SC_CLK_TCK") / 4:
                return
            time.sleep(5)
        raise TimeoutError("the device does not become idle")


def analyse(device: Device, count: int) -> list[Row]:
    """Waits for the jobs, which run one after the other."""
    rows = []
    for name in ("faces", "things", "scenes"):
        first: tuple[float, int] | None = None
        while (done := next(job for job in device.get("recognition")["jobs"] if job["job"] == name)["done"]) < count:
            first = first or ((time.monotonic(), done) if done else None)
            time.sleep(0.5)
        assert first
        ms = round((time.monotonic() - first[0]) / (count - first[1]) * 1000)
        rows.append({"job": name, "ms a photo": ms, "peak MB so far": device.mb("VmHWM")})
    return rows


def quality(searches: list[Search], pictures: Pictures, find: Callable[[Search], Pictures]) -> Row:
    results = [(find(one) - one.unclear, one.right & pictures) for one in searches]
    hits = sum(len(found & right) for found, right in results)
    found, right = (sum(len(result[side]) for result in results) for side in (0, 1))
    each = statistics.mean(len(found & right) / len(right) for found, right in results if right)
    shares = {"precision": hits / max(found, 1), "recall": hits / right, "mean recall of a search": each}
    return {"right": f"{hits} of {right}", "wrong": found - hits} | {name: f"{one:.0%}" for name, one in shares.items()}


def qualities(device: Device, searches: list[Search], pictures: Pictures) -> list[Row]:
    ways: dict[str, Callable[[str], Pictures]] = {
        "tags of the ResNet": device.found,
        "`about:`": lambda text: device.found(f'about:"{text}"'),
        "the search box: tags and guesses": lambda text: device.found(text) | device.found(text, guesses="true"),
    }
    return [
        {"language": language, "found by": way}
        | quality(searches, pictures, lambda one, find=find, language=language: find(getattr(one, language.lower())))
        for language in ("English", "German")
        for way, find in ways.items()
    ]


def neighbours(device: Device, searches: list[Search]) -> list[Row]:
    """How often the most similar picture is a right answer to the same search."""
    names = {one["id"]: picture_of(one["name"]) for one in device.get("search", limit=20000)["photos"]}
    lines = device.run("examples/findings_bench", device.root / "recognised/findings").splitlines()
    rows = []
    for job, model in (("things", "ResNet"), ("scenes", "SigLIP 2")):
        records = {names[photo]: values for photo, kind, values in map(json.loads, lines) if kind == job}
        order, vectors = list(records), np.array(list(records.values()), float)
        vectors /= np.linalg.norm(vectors, axis=1, keepdims=True)
        nearest = dict(zip(order, (vectors @ vectors.T - 2 * np.eye(len(order))).argmax(1), strict=True))
        groups = [one for one in searches if len(one.right) > 1]
        hits = [order[nearest[name]] in one.right | one.unclear for one in groups for name in one.right & set(order)]
        rows.append({"model": model, "pictures": len(hits), "nearest shows the same": f"{statistics.mean(hits):.0%}"})
    return rows


def large(device: Device, findings: Path, photos: int, searches: list[Search]) -> list[Row]:
    """A generated library whose photos have the findings of the real ones."""
    device.run("examples/large_library", device.root, photos, photos)
    ids = "\n".join(
        row["id"] for row in csv.DictReader(device.run("kinfolio", "search", "--csv", "").lstrip("\ufeff").splitlines())
    )
    device.run("examples/findings_bench", findings, device.root / "recognised/findings", given=ids)

    def ms(text: str, guesses: str = "true") -> float:
        began = time.monotonic()
        device.get("search", q=text, limit=300, group="true", guesses=guesses)
        return (time.monotonic() - began) * 1000

    with device.serving():
        device.get("recognition")
        device.get("face-groups")
        device.wait_until_idle()
        exact = [ms(one.english, "false") for one in searches]
        figures = {"MB before": device.mb("VmRSS"), "first search by description, ms": ms(searches[0].english)}
        device.forget_peak()
        warm, own = zip(*((ms(one.english), device.mb("RssAnon")) for one in searches[1:]), strict=True)
        figures |= {"further ones, median ms": statistics.median(warm), "slowest of them, ms": max(warm)}
        figures |= {"the same again, median ms": statistics.median(ms(one.english) for one in searches)}
        figures |= {"their exact matches, median ms": statistics.median(exact)}
        figures |= {"peak MB while searching": device.mb("VmHWM"), "of these not backed by files": max(own)}
        time.sleep(130)
        figures |= {"MB after 130 s": device.mb("VmRSS")}
    return [{"": name, "figure": round(figure)} for name, figure in figures.items()]


def table(title: str, rows: list[Row]) -> str:
    lines = [list(rows[0]), ["---"] * len(rows[0]), *(list(row.values()) for row in rows)]
    return f"### {title}\n\n" + "".join(f"| {' | '.join(map(str, line))} |\n" for line in lines) + "\n"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("programs", "pictures", "report"):
        parser.add_argument(f"--{name}", type=Path, required=True)
    parser.add_argument("--photos", type=int, required=True)
    parser.add_argument("--tuning", choices=["games", "samples"])
    given = parser.parse_args()
    wanted, searches = labels(given.tuning or "test")
    shared = [Path("../shared/public-photos"), Path("../shared/photos")] if given.tuning else []
    with tempfile.TemporaryDirectory() as work:
        small, folder = Device(given.programs, Path(work, "small")), Path(work, "1")
        pictures = collect(wanted, [given.pictures, *shared], folder)
        small.run("kinfolio", "init", "--name", "Bench")
        small.run("kinfolio", "import", folder)
        title = f"{len(searches)} searches in {len(pictures)} of {len(wanted)} public pictures (model-labelled)"
        with small.serving():
            tables = {"Analysis on one core": analyse(small, len(pictures))}
            small.wait_until_idle()
            memory: Row = {"MB after the analysis": small.mb("VmRSS")}
            small.forget_peak()
            tables |= {title: qualities(small, searches, pictures), "More like this": neighbours(small, searches)}
            tables["Memory with these pictures"] = [memory | {"peak MB while searching": small.mb("VmHWM")}]
        print("".join(table(*one) for one in tables.items()), flush=True)
        big = Device(given.programs, Path(work, "large"))
        tables[f"{given.photos:,} photos"] = large(big, small.root / "recognised/findings", given.photos, searches)
    report = "## Descriptions\n\n" + "".join(table(*one) for one in tables.items())
    (given.report / "descriptions.md").write_text(report)
    (given.report / "descriptions.json").write_text(json.dumps(tables, indent=2) + "\n")
    print(table(*list(tables.items())[-1]))


if __name__ == "__main__":
    main()
