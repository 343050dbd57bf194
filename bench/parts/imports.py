"""Photos per second of a whole `kinfolio import`, beside programs that make only the same two previews.

The rounds are interleaved, so that a machine that slows down slows all programs. Each peer has the fastest form that
was found for it.
"""

import json
import math
import os
import re
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from bench.support import folders, photos, system
from bench.support.device import Device, Server
from bench.support.results import Json, Result, document, expect, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.settings import KINFOLIO, SEED, TOOLS, amount
from bench.support.timing import milliseconds, seconds, wait_for

SIZES = (1080, 256)
QUALITY = 80
MEGAPIXELS = 12
IMPORT_STEPS = "hash, copy, sync, EXIF, two previews, thumbhash, ledger, index"
SHARP_PACKAGE = TOOLS / "sharp/node_modules/sharp"
SHARP_SCRIPT = """
const { files, out, sizes: [large, small], quality, inFlight } = JSON.parse(require("fs").readFileSync(0, "utf8"));
const sharp = require("sharp");
sharp.concurrency(1);
sharp.cache(false);
const waiting = files.entries();
Array.from({ length: inFlight }, async () => {
  for (const [n, file] of waiting) {
    const scaled = sharp(file).rotate().resize(large, large, { fit: "inside", withoutEnlargement: true });
    const { data, info: { width, height, channels } } = await scaled.raw().toBuffer({ resolveWithObject: true });
    const pixels = () => sharp(data, { raw: { width, height, channels } });
    await Promise.all([
      pixels().jpeg({ quality }).toFile(`${out}/${n}_${large}.jpg`),
      pixels().resize(small, small, { fit: "inside" }).jpeg({ quality }).toFile(`${out}/${n}_${small}.jpg`),
    ]);
  }
});
"""


def measure_generated(stack: ExitStack) -> Result:
    count = amount("PHOTOS", 2000)
    sample = [KINFOLIO, "sample", "--count", count, "--seed", SEED, "--pixels", MEGAPIXELS * 1_000_000]
    source = folders.cached(f"photos-{MEGAPIXELS}mp-{count}", lambda folder: system.run(*sample, "--to", folder))
    figures = Comparison(stack, source).run(with_sharp=True)
    return Result(figures, markdown(figures, f"generated photos of {MEGAPIXELS} MP"))


def measure_jpeg(stack: ExitStack) -> Result:
    source = camera_copies("jpeg", photos.JPEG, amount("PHOTOS", 300))
    figures = Comparison(stack, source).run(with_sharp=True)
    return Result(figures, markdown(figures, "copies of two real JPEG photos"))


def measure_heic(stack: ExitStack) -> Result:
    count = amount("PHOTOS", 60)
    comparison = Comparison(stack, camera_copies("heic", photos.HEIC, count))
    # sharp's packages have no decoder for HEIC.
    figures = comparison.run(with_sharp=False)
    figures["timeline_per_s"] = comparison.timeline_per_s(stack)
    larger = Comparison(stack, camera_copies("heic", photos.HEIC, 10 * count))
    figures["ten_times"] = {"photos_per_s": 10 * count / larger.kinfolio(), "most_mb": larger.most_mb[0]}
    return Result(figures, markdown(figures, "copies of three real HEIC photos"))


def camera_copies(kind: str, originals: list[Path], count: int) -> Path:
    photos.need_camera_files()
    return folders.cached(f"variants-{kind}-{count}", lambda folder: photos.write_copies(originals, folder, count))


class Comparison:
    """The programs on the photos of one folder. The method of each program returns its seconds."""

    def __init__(self, stack: ExitStack, source: Path) -> None:
        self.work = folders.temporary(stack, folders.ON_DISK)
        self.source = source
        self.files = [str(path) for path in photos.photos_below(source)]
        self.most_mb: list[float] = []

    def run(self, with_sharp: bool) -> Json:
        programs = {"kinfolio": self.kinfolio, "vipsthumbnail": self.vipsthumbnail}
        if with_sharp:
            programs["sharp"] = self.sharp
        # All programs then read from memory.
        for file in self.files:
            Path(file).read_bytes()

        times = alternate(programs | {"fdatasync": lambda: fdatasync_ms(self.work / "sync")})
        syncs_ms = times.pop("fdatasync")
        rates = {name: len(self.files) / median(times[name]) for name in programs}
        return {
            "photos": len(self.files),
            "megapixels": MEGAPIXELS,
            "cores": system.CORES,
            "cpu": system.processor(),
            "rounds": len(syncs_ms),
            "seconds": times,
            "photos_per_s": rates,
            "ratio": {name: speedup(times["kinfolio"], times[name]) for name in programs if name != "kinfolio"},
            "most_mb": spread(self.most_mb),
            "fdatasync_p50_ms": median(syncs_ms),
            "versions": versions(),
        }

    def kinfolio(self) -> float:
        device = self.new_device()
        with ExitStack() as stack:
            began = time.monotonic()
            process = system.start(stack, *device.command, "import", self.source, "--json", env=device.env)
            memory = system.MemoryWatch(stack, process.pid)
            receipt = json.loads(process.communicate()[0])
            took = time.monotonic() - began
            self.most_mb.append(memory.most_mb())
        expect("photos added", receipt["added"], len(self.files))
        # Previews that were taken over from another photo would have cost nothing.
        previews = {hash(path.read_bytes()) for path in folders.files_below(device.library / "thumbs")}
        expect("enough different previews", len(previews) >= len(SIZES) * len(self.files), True)
        return took

    def vipsthumbnail(self) -> float:
        """It cannot make two sizes at once. For each size, one process per core takes its share of the files."""
        out = folders.emptied(self.work / "vips")
        xargs = ["xargs", "-0", f"-P{system.CORES}", f"-n{math.ceil(len(self.files) / system.CORES)}", "-s1500000"]
        env = os.environ | {"VIPS_CONCURRENCY": "1"}
        took = 0.0
        for size in SIZES:
            command = ["vipsthumbnail", "--size", f"{size}x{size}", "-o", f"{out}/%s_{size}.jpg[Q={QUALITY}]"]
            took += seconds(system.run, *xargs, *command, input="\0".join(self.files), env=env)
        self.expect_previews(out)
        return took

    def sharp(self) -> float:
        """It decodes once, scaled, and makes the small preview from the large one, with two photos per core."""
        out = folders.emptied(self.work / "sharp")
        job = {"files": self.files, "out": str(out), "sizes": SIZES, "quality": QUALITY, "inFlight": 2 * system.CORES}
        took = seconds(system.run, "node", "-e", SHARP_SCRIPT, input=json.dumps(job), cwd=TOOLS / "sharp")
        self.expect_previews(out)
        return took

    def timeline_per_s(self, stack: ExitStack) -> float:
        """Photos per second until a running node has stored all of them and shows them, with or without previews."""
        device = self.new_device()
        server = Server(stack, device)

        def shown() -> int:
            return server.api.get("timeline")["total"]

        expect("photos at first", shown(), 0)
        began = time.monotonic()
        command = system.start(stack, *device.command, "import", self.source, env=device.env, stdout=subprocess.DEVNULL)
        wait_for(lambda: command.poll() is not None or shown() >= len(self.files), pause_s=0.02)
        expect("photos on the timeline", shown(), len(self.files))
        return len(self.files) / (time.monotonic() - began)

    def new_device(self) -> Device:
        device = Device(self.work)
        folders.remove(device.library)
        device.init()
        return device

    def expect_previews(self, out: Path) -> None:
        expect(f"previews by {out.name}", len(os.listdir(out)), len(SIZES) * len(self.files))


def fdatasync_ms(path: Path) -> float:
    """What one durable append costs on this disk just now. Imports sync, and their peers do not."""
    times = []
    with path.open("wb", buffering=0) as file:
        for _ in range(200):
            file.write(b"\1" * 4096)
            times.append(milliseconds(os.fdatasync, file))
    path.unlink()
    return median(times)


def versions() -> dict[str, str]:
    return {
        "kinfolio": system.run(KINFOLIO, "--version").splitlines()[0],
        "vipsthumbnail": system.run("vipsthumbnail", "--version").splitlines()[0],
        "sharp": json.loads((SHARP_PACKAGE / "package.json").read_text())["version"],
    }


def markdown(figures: Json, kind: str) -> str:
    rows = [
        {
            "program": name + " " + re.sub(r"^\D+", "", figures["versions"][name]),
            "does": IMPORT_STEPS if name == "kinfolio" else "two previews",
            "photos/s": f"{rate:.1f}",
            "seconds each round": " · ".join(f"{took:.1f}" for took in figures["seconds"][name]),
            "kinfolio is, ×": "" if name == "kinfolio" else with_range(figures["ratio"][name]),
        }
        for name, rate in figures["photos_per_s"].items()
    ]
    paragraphs = [
        f"{figures['photos']} {kind} on {system.hardware()}, {figures['rounds']} interleaved rounds, medians.\n"
        f"fdatasync p50 {figures['fdatasync_p50_ms']:.2f} ms.",
        keyed_table(rows),
        f"Kinfolio and the programs that it starts used at most {with_range(figures['most_mb'])} MB.",
    ]
    if larger := figures.get("ten_times"):
        most_mb, per_s = larger["most_mb"], larger["photos_per_s"]
        paragraphs.append(f"Ten times as many took {most_mb:.0f} MB, at {per_s:.1f} a second.")
    if rate := figures.get("timeline_per_s"):
        paragraphs.append(f"In one more run, {rate:.0f} photos a second were stored and on the timeline.")
    return document("# Import", *paragraphs)
