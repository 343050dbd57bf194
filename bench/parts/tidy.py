"""How long all proposals take for a generated family: at first, and after a further import.

A list of all records is timed beside them, because that is the least that the first computation has to read. This also
measures the highlights of a year, and how much room photos need that are left in place, beside copies of them.
"""

import statistics
import subprocess
from contextlib import ExitStack
from pathlib import Path

from bench.support import folders
from bench.support.device import Device, Server
from bench.support.results import Json, Result, document, table
from bench.support.settings import amount
from bench.support.timing import milliseconds, seconds

LARGE_PHOTOS = 100
FURTHER_PHOTOS = 100


def measure(stack: ExitStack) -> Result:
    photos = amount("MESS", 100_000)
    work = folders.temporary(stack)
    device = Device(work, inherits_models=False)
    large = work / "large"
    device.run("sample", "--count", LARGE_PHOTOS, "--pixels", 12_000_000, "--to", large)
    rooms = {
        "copied": growth(Device(work, "copied", inherits_models=False), large),
        "inPlace": growth(Device(work, "in-place", inherits_models=False), large, "--in-place"),
    }

    def import_mess(count: int, seed: int) -> None:
        folder = work / str(seed)
        device.run("sample", "--mess", "--pixels", 3000, "--count", count, "--seed", seed, "--to", folder)
        device.run("import", folder / "Photos")

    device.init()
    import_mess(photos, seed=1)
    server = Server(stack, device)
    first_s = command_seconds(device, "tidy")
    import_mess(FURTHER_PHOTOS, seed=2)
    again_s = command_seconds(device, "tidy")
    list_s = command_seconds(device, "search", "--csv", "")
    figures = {"rooms": rooms, "photos": photos, "first": first_s, "again": again_s, "list": list_s}
    figures["highlights"] = highlights_of_busiest_year(server)
    return Result(figures, markdown(figures))


def highlights_of_busiest_year(server: Server) -> Json:
    """The first request has to decode the previews."""
    years = server.api.get("search", q="", limit=1)["facets"]["years"]
    year = max(years, key=lambda one: one["count"])
    first, *later = (milliseconds(server.api.get, "highlights", q=f"taken:{year['name']}") for _ in range(6))
    return {"photos": year["count"], "first_ms": first, "later_ms": statistics.median(later)}


def command_seconds(device: Device, *arguments: str) -> float:
    """The output is discarded, so that reading it does not count."""
    return seconds(subprocess.check_call, [*device.command, *arguments], env=device.env, stdout=subprocess.DEVNULL)


def growth(device: Device, photos: Path, *options: str) -> float:
    """By how much an import makes a new library grow, as a share of the photos' size."""
    device.init()
    before = folder_bytes(device.library)
    device.run("import", photos, *options)
    return (folder_bytes(device.library) - before) / folder_bytes(photos)


def folder_bytes(folder: Path) -> int:
    return sum(map(folders.bytes_on_disk, folder.rglob("*")))


def markdown(figures: Json) -> str:
    times = {"after the start": figures["first"], f"after a further import of {FURTHER_PHOTOS}": figures["again"]}
    rows = [[when, f"{took:.2f}", f"{took / figures['list']:.2f}"] for when, took in times.items()]
    rooms, best = figures["rooms"], figures["highlights"]
    return document(
        f"# Proposals for {figures['photos']} photos",
        table(["", "seconds", "times a list of all records"], rows),
        f"The highlights of a year with {best['photos']} photos take {best['first_ms']:.0f} ms at first, "
        f"and then {best['later_ms']:.0f} ms.",
        f"An import of {LARGE_PHOTOS} photos of 12 MP takes {rooms['inPlace']:.3f} times their size in place, "
        f"and {rooms['copied']:.3f} times as copies.",
    )
