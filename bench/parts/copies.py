"""A large ZIP beside Info-ZIP's `zip -0`, and how soon HEIC photos are sharp in the viewer, beside JPEG photos."""

import math
import os
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median_high

from bench.support import folders, system
from bench.support.browser import Page
from bench.support.device import Device, Server
from bench.support.photos import photos_below
from bench.support.results import Result, Row, document, table
from bench.support.timing import seconds

FILE_BYTES = 25_000_000
PHOTOS = 11
PAGE_EVERY_MS = 2000
# Presses the arrow key, and returns the time until a frame has the next photo with enough pixels.
SHOW_NEXT = """new Promise((done, failed) => {
  const shown = () => document.querySelector('[data-testid=viewer-image]');
  const before = shown();
  const began = performance.now();
  const look = () => {
    const image = shown();
    const isSharp = image && image !== before && image.clientWidth > 0
      && image.naturalWidth >= image.clientWidth * devicePixelRatio * 0.98;
    if (performance.now() - began > 20000) failed(new Error('The next photo did not become sharp.'));
    else requestAnimationFrame(isSharp ? () => done(performance.now() - began) : look);
  };
  document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  look();
})"""


def measure(stack: ExitStack) -> Result:
    work = folders.temporary(stack)
    Device(work).run("sample", "--count", 1, "--pixels", 12_000_000, "--to", work / "sample")
    jpeg_file = photos_below(work / "sample")[0]
    if given := os.environ.get("HEIC"):
        heic_file = Path(given)
    else:
        heic_file = work / "sample.heic"
        system.run("vips", "copy", jpeg_file, heic_file)
    heic = page_through(stack, write_variants(work, "heic", heic_file.read_bytes(), PHOTOS))
    jpeg = page_through(stack, write_variants(work, "jpg", jpeg_file.read_bytes(), PHOTOS))
    count = math.ceil(float(os.environ.get("GIGABYTES") or 5) * 1e9 / FILE_BYTES)
    zipped = download_zip(stack, write_variants(work, "bin", os.urandom(FILE_BYTES), count))
    return Result({"zip": zipped, "heic": heic, "jpeg": jpeg}, markdown(zipped, heic, jpeg))


def write_variants(work: Path, extension: str, content: bytes, count: int) -> Path:
    """Returns a folder of different files that all begin with `content`."""
    folder = folders.emptied(work / extension)
    for number in range(count):
        (folder / f"{number}.{extension}").write_bytes(content + b"\0\0\0\x10free" + os.urandom(8))
    return folder


def import_and_serve(stack: ExitStack, source: Path) -> Server:
    device = Device(source.parent, f"library-{source.name}")
    device.init("--device", "Bench")
    device.run("import", source)
    return Server(stack, device)


def page_through(stack: ExitStack, source: Path) -> Row:
    # Photos of the same moment would be one stack.
    one_per_year = "-AllDates<${FileSequence;$_+=2000}:06:01 12:00:00"
    system.run("exiftool", "-q", "-m", "-overwrite_original", one_per_year, source)
    server = import_and_serve(stack, source)
    page = Page(stack, width=1440, height=900)
    page.sign_in(server)
    page.wait_for_element("[data-testid=photo-tile]")
    page.evaluate("document.querySelector('[data-testid=photo-tile]').click()")
    # The first photo does not count, because it cannot be drawn ahead of time.
    page.wait_for("document.querySelector('[data-testid=viewer-image]')?.naturalWidth > 1080")
    times = []
    last_ms = 0
    for _ in range(PHOTOS - 1):
        time.sleep(max(0, PAGE_EVERY_MS - last_ms) / 1000)
        last_ms = page.evaluate(SHOW_NEXT)
        times.append(last_ms)
    return {"median_ms": median_high(times), "max_ms": max(times)}


def download_zip(stack: ExitStack, source: Path) -> Row:
    server = import_and_serve(stack, source)
    system.reset_peak_memory(server.pid)
    before_mb = system.memory_mb(server.pid, "VmRSS")
    began = time.monotonic()
    path = server.api.post("downloads", {"query": ""})["url"]
    server.api.request("GET", path).read(1)
    start_s = time.monotonic() - began
    server.api.close()

    archive = source.with_name("all.zip")
    curl = ["curl", "-fsS", "--oauth2-bearer", server.token, "-o", archive, "-w", "%{time_total}"]
    download_s = float(system.run(*curl, f"http://{server.address}{path}"))
    more_mb = system.memory_mb(server.pid, "VmHWM") - before_mb
    gigabytes = archive.stat().st_size / 1e9
    system.run("unzip", "-tq", archive)
    archive.unlink()
    peer_s = seconds(system.run, "zip", "-0qr", archive.name, source.name, cwd=source.parent)
    return {"gb": gigabytes, "start_s": start_s, "more_mb": more_mb, "seconds": download_s, "peer_s": peer_s}


def markdown(zipped: Row, heic: Row, jpeg: Row) -> str:
    pairs = [
        ("the ZIP, beside `zip -0`, s", zipped["seconds"], zipped["peer_s"]),
        ("the next HEIC is sharp, beside JPEG, median ms", heic["median_ms"], jpeg["median_ms"]),
        ("the slowest of these, ms", heic["max_ms"], jpeg["max_ms"]),
    ]
    rows = [[work, f"{own:.1f}", f"{peer:.1f}", f"{own / peer:.2f}"] for work, own, peer in pairs]
    return document(
        "# Copies",
        f"`unzip -t` accepts the ZIP of {zipped['gb']:.1f} GB. It starts after {zipped['start_s']:.2f} s,\n"
        f"and needs {zipped['more_mb']:.0f} MB more memory.",
        table(["work", "Kinfolio", "beside", "ratio"], rows),
    )
