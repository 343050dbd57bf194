"""What a folder in place costs while nothing changes, and after another program has tagged a tenth of its files.

`find` looks at the same files beside it, because that is the least that one round has to do.
"""

import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

from bench.parts.idle import mean_cost
from bench.support import folders
from bench.support.device import Device, Server
from bench.support.results import Json, Result, document, table
from bench.support.settings import amount
from bench.support.timing import seconds, wait_for

SETTLING_S = 60
MEASURED_MINUTES = 10
TAG = "elsewhere"


def measure(stack: ExitStack) -> Result:
    work = folders.temporary(stack)
    photos = work / "Photos"
    device = Device(work, inherits_models=False)
    device.run("sample", "--count", amount("FOLLOWED", 100_000), "--pixels", 3000, "--to", photos)
    device.init()
    device.run("import", "--in-place", "--follow", photos)
    server = Server(stack, device)
    time.sleep(SETTLING_S)
    minutes = [mean_cost([server.process])["cpu_percent"] for _ in range(amount("MINUTES", MEASURED_MINUTES))]
    find_s = seconds(subprocess.check_call, ["find", photos, "-size", "+1"], stdout=subprocess.DEVNULL)

    def total(query: str) -> int:
        return int(server.new_client().get("search", q=query, limit=1)["total"])

    shown_before = total("")
    previews_before = previews(device)
    tagged = sorted(photos.rglob("*.[jJ][pP][gG]"))[::10]
    options = ["-q", "-m", "-overwrite_original", f"-XMP:Subject={TAG}", "-@", "-"]
    subprocess.run(["exiftool", *options], input="\n".join(map(str, tagged)), text=True, check=True)
    follow_s = seconds(wait_for, lambda: total(f"tag:{TAG}") >= len(tagged), pause_s=2, limit_s=3600)
    figures = {
        "photos": shown_before,
        "idlePercent": sum(minutes) / len(minutes),
        "find": find_s,
        "tagged": len(tagged),
        "shownTagged": total(f"tag:{TAG}"),
        "furtherPhotos": total("") - shown_before,
        "drawn": len(previews(device) - previews_before),
        "follow": follow_s,
    }
    return Result(figures, markdown(figures))


def previews(device: Device) -> set[int]:
    """The inodes of all previews. A version that shares those of an earlier one adds none."""
    files: list[Path] = list(device.library.rglob("*.jpg"))
    assert files, "the library has no previews"
    return {file.stat().st_ino for file in files}


def markdown(figures: Json) -> str:
    rows = [
        ["% of a core while nothing changes", f"{figures['idlePercent']:.2f}"],
        ["seconds that `find` takes for all files", f"{figures['find']:.2f}"],
        [f"photos with the tag, of {figures['tagged']} tagged files", str(figures["shownTagged"])],
        ["further photos", str(figures["furtherPhotos"])],
        ["previews drawn again", str(figures["drawn"])],
        ["seconds until all have the tag", f"{figures['follow']:.0f}"],
    ]
    return document(f"# Following {figures['photos']} photos in place", table(["", "measured"], rows))
