"""How good 40 highlights are, in three libraries that are made of real pictures.

Each picture is one moment. Some moments are repeated, some begin with a failed shot, and some have only failed shots.
The labels follow from how a file was made, and from `highlights.tsv`.
"""

import random
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import numpy as np
from PIL import ExifTags, Image, ImageFilter, ImageOps

from bench.support import folders
from bench.support.device import Device, Server
from bench.support.results import Json, NotMeasured, Result, document, keyed_table
from bench.support.settings import SHARED, amount

HIGHLIGHTS = 40
FAVOURITE_DAYS = 6
HOME = (53.55, 9.99)


@dataclass(frozen=True)
class Trip:
    """A stay of some days. Its share is that of all moments."""

    first_day: int
    days: int
    share: float
    position: tuple[float, float]


# For each library: its length in days, and its trips. The other moments are at home.
LIBRARIES = {
    "a year": (
        365,
        [Trip(95, 4, 0.1, (48.86, 2.35)), Trip(200, 12, 0.4, (35.34, 25.13)), Trip(290, 2, 0.05, (54.9, 8.3))],
    ),
    "a summer": (90, [Trip(20, 21, 0.8, (43.77, 11.25)), Trip(70, 1, 0.03, (52.52, 13.4))]),
    "ten years": (3650, [Trip(300 + 400 * year, 5, 0.08, (40 + 2 * year, 3 * year)) for year in range(8)]),
}


@dataclass(frozen=True)
class Label:
    moment: int
    day: int
    trip: Trip | None
    outcome: str


def measure(stack: ExitStack) -> Result:
    if not SHARED.is_dir():
        raise NotMeasured("the real pictures of ../shared are not here")
    work = folders.temporary(stack)
    seed = amount("SEED", 1)
    rows = [judge(stack, work / name, name, random.Random(f"{name} {seed}")) for name in LIBRARIES]
    return Result({"libraries": rows}, document(f"# {HIGHLIGHTS} highlights", keyed_table(rows)))


def judge(stack: ExitStack, work: Path, name: str, dice: random.Random) -> Json:
    labels = write_library(work / "photos", *LIBRARIES[name], dice)
    device = Device(work, inherits_models=False)
    device.init()
    device.run("import", work / "photos")
    server = Server(stack, device)
    ids = {photo["name"]: photo["id"] for photo in server.api.get("search", q="", limit=1000)["photos"]}
    good = [file for file, label in labels.items() if label.outcome == "good"]
    favourites = dice.sample(good, FAVOURITE_DAYS)
    server.api.post("edits", {"ids": [ids[file] for file in favourites], "change": {"favorite": True}})
    server.wait_until_found({"is:favorite": FAVOURITE_DAYS})

    chosen = [labels[photo["name"]] for photo in server.api.get("highlights", count=HIGHLIGHTS)["photos"]]
    usable = server.api.get("highlights", count=500)["photos"]
    moments = Counter(label.moment for label in chosen)
    return {
        "library": name,
        "files": len(labels),
        "chosen": len(chosen),
        "black or blurred": sum(label.outcome != "good" for label in chosen),
        "twice": len(chosen) - len(moments),
        "trips missed": len(set(LIBRARIES[name][1]) - {label.trip for label in chosen}),
        "favourite days missed": len({labels[file].day for file in favourites} - {label.day for label in chosen}),
        "good moments never chosen": len(
            {labels[file].moment for file in good} - {labels[photo["name"]].moment for photo in usable}
        ),
    }


def write_library(folder: Path, days: int, trips: list[Trip], dice: random.Random) -> dict[str, Label]:
    """Returns the label of each file by its name."""
    folder.mkdir(parents=True)
    lines = Path(__file__).with_suffix(".tsv").read_text().splitlines()[1:]
    dice.shuffle(lines)
    stays: list[Trip | None] = [trip for trip in trips for _ in range(max(2, round(trip.share * len(lines))))]
    stays += [None] * (len(lines) - len(stays))
    labels = {}
    for moment, (line, trip) in enumerate(zip(lines, stays, strict=True)):
        kind, path = line.split("\t")
        picture = ImageOps.exif_transpose(Image.open(SHARED / path)).convert("RGB")
        picture.thumbnail((1600, 1600))
        day = trip.first_day + dice.randrange(trip.days) if trip else dice.randrange(days)
        time = datetime(2015, 1, 1, 8) + timedelta(days=day, minutes=10 * moment)
        for outcome in outcomes(dice, is_first_of_trip=trip is not None and stays.index(trip) == moment):
            name = f"IMG_{len(labels):04}.JPG"
            time += timedelta(seconds=dice.randint(1, 6))
            take(picture, outcome, dice).save(
                folder / name, quality=88, exif=exif(time, trip.position if trip else HOME)
            )
            labels[name] = Label(moment, day, trip, outcome if kind == "good" else kind)
    return labels


def outcomes(dice: random.Random, is_first_of_trip: bool) -> list[str]:
    """One moment in seven has no good shot. Each trip has one that has."""
    failed = dice.choices(["black", "blurred", "shaken"], k=dice.choice([0, 0, 1, 2]))
    if not is_first_of_trip and dice.random() < 1 / 7:
        return failed or ["blurred"]
    return dice.sample(shots := failed + ["good"] * dice.choice([1, 1, 2, 4, 12]), len(shots))


def take(picture: Image.Image, outcome: str, dice: random.Random) -> Image.Image:
    """A hand moves the frame by up to 3 %. A blur is about a hundredth of the picture's width."""
    width, height = picture.size
    left, top = dice.uniform(0, 0.06) * width, dice.uniform(0, 0.06) * height
    frame = picture.crop((round(left), round(top), round(left + 0.94 * width), round(top + 0.94 * height)))
    if outcome == "blurred":
        return frame.filter(ImageFilter.GaussianBlur(width * dice.uniform(0.005, 0.012)))
    if outcome == "shaken":
        reach = width * dice.uniform(0.015, 0.03)
        return frame.filter(ImageFilter.BoxBlur((reach, reach / 8)))
    if outcome == "black":
        noise = np.random.default_rng(dice.randrange(2**32)).normal(4, 3, (frame.height, frame.width, 3))
        return Image.fromarray((np.asarray(frame) * dice.uniform(0.01, 0.1) + noise).clip(0, 255).astype(np.uint8))
    return frame


def exif(time: datetime, position: tuple[float, float]) -> Image.Exif:
    tags = Image.Exif()
    tags[ExifTags.Base.Make], tags[ExifTags.Base.Model] = "Apple", "iPhone 13"
    tags.get_ifd(ExifTags.IFD.Exif)[ExifTags.Base.DateTimeOriginal] = f"{time:%Y:%m:%d %H:%M:%S}"
    latitude, longitude = position
    tags.get_ifd(ExifTags.IFD.GPSInfo).update({1: "N", 2: (latitude, 0, 0), 3: "E", 4: (longitude, 0, 0)})
    return tags
