"""How many real JPEG photos stay one photo after another program has saved over them, and whether others are joined.

The comparison of pictures was tuned on the files whose SHA-256 begins with 0 to 7, so only the others are edited here.
Each round gives each file another of the 24 edits. All files are replaced by their neighbours, of which some are the
next shot of a series.
"""

import hashlib
import random
import shutil
import subprocess
from collections import Counter
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from itertools import product
from pathlib import Path

from PIL import ExifTags, Image, ImageDraw, ImageEnhance, ImageOps

from bench.support import folders, photos
from bench.support.device import Device
from bench.support.results import Result, document, keyed_table
from bench.support.settings import SHARED, amount

# Writes a changed form of the first file to the second path.
Writer = Callable[[Path, Path], object]
CHANGES = ("turned", "cropped", "brightened", "scaled", "retouched")


@dataclass(frozen=True)
class Edit:
    program: str
    change: str
    keeps_metadata: bool


@dataclass(frozen=True)
class Pair:
    """What is at one path first, and afterwards."""

    photo: Path
    later: Writer
    first: Writer = shutil.copyfile


@dataclass(frozen=True)
class Outcome:
    is_joined: bool
    has_same_time: bool


EDITS = [
    Edit(*edit)
    for edit in product(("jpegtran", "ImageMagick", "Pillow"), CHANGES, (True, False))
    if edit[0] != "jpegtran" or edit[1] in ("turned", "cropped")
]


def measure(stack: ExitStack) -> Result:
    photos.need_camera_files()
    work = folders.temporary(stack)
    every = distinct_jpegs()
    untuned = [photo for photo in every if sha256(photo)[0] >= "8"]
    rounds = amount("ROUNDS", len(EDITS))
    tried: Counter[tuple[bool, str]] = Counter()
    joined: Counter[tuple[bool, str]] = Counter()
    left = []
    for number in range(rounds):
        edits = [EDITS[(at + number * len(EDITS) // rounds) % len(EDITS)] for at in range(len(untuned))]
        pairs = [Pair(photo, partial(save_edited, edit)) for photo, edit in zip(untuned, edits, strict=True)]
        for photo, edit, outcome in zip(untuned, edits, save_over(work, pairs), strict=True):
            if outcome:
                tried[outcome.has_same_time, edit.change] += 1
                joined[outcome.has_same_time, edit.change] += outcome.is_joined
                left += [] if outcome.is_joined else [f"{photo.name}: {edit}, {outcome}"]
    rows = [
        {"capture time": "kept" if is_kept else "none"}
        | {change: f"{joined[is_kept, change]} of {tried[is_kept, change]}" for change in CHANGES}
        for is_kept in (True, False)
    ]
    replaced, wrong = replace_by_others(work, every, untuned)
    others = f"Of {replaced} files that were replaced by another shot, {len(wrong)} were joined with it."
    text = document(f"## Edits elsewhere of {len(untuned)} photos", keyed_table(rows), others, ", ".join(wrong))
    return Result({"joined": rows, "left": left, "replaced": replaced, "wrong": wrong}, text)


def replace_by_others(work: Path, every: list[Path], untuned: list[Path]) -> tuple[int, list[str]]:
    """Returns how many files were replaced, and those that were joined."""
    neighbours = list(zip(every, every[1:], strict=False))
    batches = [
        {f"{one.name} by {other.name}": Pair(one, partial(copy, other, keeps)) for one, other in neighbours[start::2]}
        for start, keeps in product((0, 1), (True, False))
    ]
    moved = {f"{one.name}, moved": Pair(one, partial(save_part, 0.03), partial(save_part, 0)) for one in untuned}
    count, wrong = 0, []
    for pairs in [*batches, moved]:
        for name, outcome in zip(pairs, save_over(work, list(pairs.values())), strict=True):
            count += outcome is not None
            wrong += [name] if outcome and outcome.is_joined else []
    return count, wrong


def save_over(work: Path, pairs: list[Pair]) -> list[Outcome | None]:
    """Imports both contents of each path into a new library. `None` for a file that the program cannot change."""
    folder = work / "Photos"
    device = Device(work, inherits_models=False)
    paths = [folder / f"{number}/photo.jpg" for number in range(len(pairs))]

    def write_and_import(writers: Iterable[Writer]) -> list[tuple[str, object]]:
        with ThreadPoolExecutor(2) as pool:
            list(pool.map(try_to_write, writers, (pair.photo for pair in pairs), paths))
        subprocess.run([*device.command, "import", folder], env=device.env, capture_output=True, check=False)
        return [(sha256(path), capture_time(path)) if path.exists() else ("", None) for path in paths]

    def shown() -> set[str]:
        return {photo["id"] for photo in device.run_json("search", "", "--limit", 10_000)["photos"]}

    device.init()
    before = write_and_import(pair.first for pair in pairs)
    imported = shown()
    after = write_and_import(pair.later for pair in pairs)
    remaining = shown()
    for one in (folder, device.library):
        folders.remove(one)
    return [
        Outcome(was not in remaining, time is not None and time == new_time) if was in imported and was != now else None
        for (was, time), (now, new_time) in zip(before, after, strict=True)
    ]


def try_to_write(write: Writer, photo: Path, path: Path) -> None:
    """Some of the photos are damaged on purpose, and the programs refuse those."""
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name("new.jpg")
    try:
        write(photo, new)
        new.replace(path)
    except (OSError, ValueError, subprocess.CalledProcessError):
        new.unlink(missing_ok=True)


def save_edited(edit: Edit, photo: Path, to: Path) -> None:
    with Image.open(photo) as picture:
        width, height = picture.size
        chance = random.Random(sha256(photo))
        x, y = chance.randint(0, width // 2), chance.randint(0, height // 2)
        half = f"{width // 2}x{height // 2}+{x}+{y}"
        spot = (x, y, x + width // 12, y + height // 12)
        if edit.program == "Pillow":
            changed = picture.convert("RGB")
            match edit.change:
                case "turned":
                    changed = changed.transpose(Image.Transpose.ROTATE_90)
                case "cropped":
                    changed = changed.crop((x, y, x + width // 2, y + height // 2))
                case "brightened":
                    changed = ImageEnhance.Brightness(changed).enhance(1.3)
                case "scaled":
                    changed = changed.resize((width // 2, height // 2))
                case _:
                    ImageDraw.Draw(changed).ellipse(spot, fill=(200, 120, 90))
            changed.save(to, exif=picture.info.get("exif", b"") if edit.keeps_metadata else b"", xmp=b"")
            return
    if edit.program == "jpegtran":
        change = ["-rotate", "90"] if edit.change == "turned" else ["-crop", half]
        command = ["jpegtran", "-copy", "all" if edit.keeps_metadata else "none", *change, "-outfile", to, photo]
    else:
        change = {
            "turned": ["-rotate", "90"],
            "cropped": ["-crop", half, "+repage"],
            "brightened": ["-modulate", "130"],
            "scaled": ["-resize", "50%"],
            "retouched": ["-fill", "tan", "-draw", "rectangle {},{} {},{}".format(*spot)],
        }[edit.change]
        command = ["convert", photo, *change, *([] if edit.keeps_metadata else ["-strip"]), to]
    subprocess.run(command, check=True, capture_output=True)


def copy(other: Path, keeps_metadata: bool, _photo: Path, to: Path) -> None:
    if keeps_metadata:
        shutil.copyfile(other, to)
    else:
        subprocess.run(["jpegtran", "-copy", "none", "-outfile", to, other], check=True, capture_output=True)


def save_part(moved: float, photo: Path, to: Path) -> None:
    """Two such parts are like two shots between which the camera has moved a little. They have no capture time."""
    with Image.open(photo) as picture:
        x, y = round(picture.width * moved), round(picture.height * moved)
        part = picture.crop((x, y, x + picture.width * 19 // 20, y + picture.height * 19 // 20))
        part.convert("RGB").save(to, exif=b"", xmp=b"")


def distinct_jpegs() -> list[Path]:
    """One file for each picture, in the order of their paths. Many test files differ only in their metadata."""
    found: dict[bytes, Path] = {}
    for photo in sorted(photos.photos_below(SHARED / "photos") + photos.photos_below(SHARED / "public-photos")):
        try:
            with Image.open(photo) as picture:
                picture.draft("L", (64, 64))
                found.setdefault(ImageOps.grayscale(picture).tobytes(), photo)
        except (OSError, Image.DecompressionBombError):
            continue
    return list(found.values())


def capture_time(path: Path) -> object:
    with Image.open(path) as picture:
        return picture.getexif().get_ifd(ExifTags.IFD.Exif).get(ExifTags.Base.DateTimeOriginal)


def sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()
