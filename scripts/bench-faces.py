#!/usr/bin/env python3
"""Measures how well Kinfolio and dlib group the 400 ORL faces, and the time and memory of each job.

scripts/bench runs it with a Python that has dlib. Writes faces.md and faces.json.
"""

import argparse
import importlib.util
import json
import statistics
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Hashable, Iterable
from math import comb
from pathlib import Path
from typing import Any

import dlib
import numpy as np
from PIL import Image

Row = dict[str, Any]

DLIB_DISTANCES = [0.4, 0.5, 0.6]
PREVIEW_SIZE = (1080, 810)
ROUNDS = 5
GENERATED_FACES = 100_000


def kinfolio(program: Path, *arguments: object) -> Row:
    return json.loads(subprocess.run([program, *map(str, arguments)], stdout=subprocess.PIPE, check=True).stdout)


def pairs(labels: Iterable[Hashable]) -> int:
    return sum(comb(count, 2) for count in Counter(labels).values())


def scores(name: str, photos: list[Path], found: list[Path], groups: list[int]) -> Row:
    """`found` has the photo of each face. A face that was not found lowers the recall."""
    faces = [(group, photo.parent.name) for group, photo in zip(groups, found, strict=True)]
    people_in_group = Counter(group for group, _ in set(faces))
    return {
        "grouping": name,
        "faces found": len(found),
        "groups": len(people_in_group),
        "groups that mix people": sum(count > 1 for count in people_in_group.values()),
        "precision": round(pairs(faces) / max(pairs(groups), 1), 4),
        "recall": round(pairs(faces) / pairs(photo.parent.name for photo in photos), 4),
    }


def group_with_kinfolio(program: Path, models: Path, photos: list[Path]) -> list[Row]:
    result = kinfolio(program, "faces", models, *photos)
    found = [Path(one["path"]) for one in result["pictures"] for _ in one["findings"]["faces"]]
    ms = {"ms a photo": round(statistics.median(one["ms"] for one in result["pictures"]))}
    return [scores(f"Kinfolio, {name}", photos, found, groups) | ms for name, groups in result["clusters"].items()]


def group_with_dlib(photos: list[Path]) -> list[Row]:
    # Importing the package would need an old setuptools.
    package = importlib.util.find_spec("face_recognition_models")
    assert package and package.origin
    models = Path(package.origin).with_name("models")
    detect = dlib.get_frontal_face_detector()
    points = dlib.shape_predictor(str(models / "shape_predictor_5_face_landmarks.dat"))
    embedder = dlib.face_recognition_model_v1(str(models / "dlib_face_recognition_resnet_model_v1.dat"))
    found, embeddings, seconds = [], [], []
    for photo in photos:
        began = time.perf_counter()
        pixels = np.array(Image.open(photo))
        for box in detect(pixels, 1):
            found.append(photo)
            embeddings.append(embedder.compute_face_descriptor(pixels, points(pixels, box)))
        seconds.append(time.perf_counter() - began)
    ms = {"ms a photo": round(statistics.median(seconds) * 1000)}
    return [
        scores(f"dlib, {distance}", photos, found, dlib.chinese_whispers_clustering(embeddings, distance)) | ms
        for distance in DLIB_DISTANCES
    ]


def crowd(photos: list[Path]) -> Image.Image:
    picture = Image.new("RGB", (20 * 54, 15 * 64))
    for number, photo in enumerate(photos[:300]):
        face = Image.open(photo).resize((84, 84)).crop((15, 10, 69, 74))
        picture.paste(face, (number % 20 * 54, number // 20 * 64))
    return picture


def costs(program: Path, models: Path, pictures: Path, photos: list[Path]) -> list[Row]:
    def preview(name: str) -> Image.Image:
        return Image.open(pictures / f"{name}.jpg").resize(PREVIEW_SIZE)

    cases = [
        ("faces", "no face", preview("things/rocket")),
        ("faces", "one face", preview("people/astronaut")),
        ("faces", "300 faces", crowd(photos)),
        ("things", "nothing to name", preview("things/rocket")),
        ("things", "a cat", preview("things/cat")),
        ("text", "no text", preview("things/cat")),
        ("text", "five lines", preview("text/receipt")),
    ]
    rows = []
    with tempfile.TemporaryDirectory() as work:
        path = Path(work, "preview.jpg")
        for job, name, picture in cases:
            picture.save(path, quality=90)
            result = kinfolio(program, job, models, *[path] * ROUNDS)
            ms = round(statistics.median(one["ms"] for one in result["pictures"]))
            row = {"job": job, "picture": name, "ms a photo": ms, "peak MB": result["peak_mb"]}
            rows.append(row | {"ms to try and hash the models": round(result["trial_ms"])})
    return rows


def clustering(program: Path) -> list[Row]:
    result = kinfolio(program, "clusters", GENERATED_FACES)
    times = {"ms at first": round(result["first_ms"]), "ms after 10 more": round(result["ten_more_ms"])}
    return [{"faces": result["faces"], **times, "peak MB": result["peak_mb"]}]


def table(title: str, rows: list[Row]) -> str:
    lines = [list(rows[0]), ["---"] * len(rows[0]), *(list(row.values()) for row in rows)]
    return f"### {title}\n\n" + "".join(f"| {' | '.join(map(str, line))} |\n" for line in lines) + "\n"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("program", "models", "pictures", "report"):
        parser.add_argument(f"--{name}", type=Path, required=True)
    given = parser.parse_args()
    photos = sorted(given.pictures.glob("faces/*/*.jpg"))
    grouping = group_with_kinfolio(given.program, given.models, photos) + group_with_dlib(photos)
    tables = {
        "Grouping the ORL faces (AT&T Laboratories Cambridge)": grouping,
        "Time and memory on one thread": costs(given.program, given.models, given.pictures, photos),
        "Clustering generated faces": clustering(given.program),
    }
    report = "## Recognition\n\n" + "".join(table(title, rows) for title, rows in tables.items())
    (given.report / "faces.md").write_text(report)
    (given.report / "faces.json").write_text(json.dumps(tables, indent=2) + "\n")
    print(report)


if __name__ == "__main__":
    main()
