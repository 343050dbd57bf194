"""How well Kinfolio and dlib group the 400 ORL faces, and the time and memory of each job."""

import importlib.util
import statistics
import tempfile
import time
from collections import Counter
from collections.abc import Hashable, Iterable
from contextlib import ExitStack
from math import comb
from pathlib import Path

import dlib
import numpy as np
from PIL import Image

from bench.support.results import Result, Row, titled_tables
from bench.support.settings import CACHE, PROGRAMS
from bench.support.system import run_json

VISION = PROGRAMS / "vision_bench"
MODELS = CACHE / "test-models"
PICTURES = CACHE / "test-pictures"
DLIB_DISTANCES = [0.4, 0.5, 0.6]
PREVIEW_SIZE = (1080, 810)
ROUNDS = 5
GENERATED_FACES = 100_000


def measure(_stack: ExitStack) -> Result:
    photos = sorted(PICTURES.glob("faces/*/*.jpg"))
    tables = {
        "Grouping the ORL faces (AT&T Laboratories Cambridge)": group_with_kinfolio(photos) + group_with_dlib(photos),
        "Time and memory on one thread": costs(photos),
        "Clustering generated faces": clustering(),
    }
    return Result(tables, titled_tables("## Recognition", tables))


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


def group_with_kinfolio(photos: list[Path]) -> list[Row]:
    result = run_json(VISION, "faces", MODELS, *photos)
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
    found = []
    embeddings = []
    seconds = []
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


def costs(photos: list[Path]) -> list[Row]:
    def preview(name: str) -> Image.Image:
        return Image.open(PICTURES / f"{name}.jpg").resize(PREVIEW_SIZE)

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
            result = run_json(VISION, job, MODELS, *[path] * ROUNDS)
            ms = round(statistics.median(one["ms"] for one in result["pictures"]))
            row = {"job": job, "picture": name, "ms a photo": ms, "peak MB": result["peak_mb"]}
            rows.append(row | {"ms to try and hash the models": round(result["trial_ms"])})
    return rows


def clustering() -> list[Row]:
    result = run_json(VISION, "clusters", GENERATED_FACES)
    times = {"ms at first": round(result["first_ms"]), "ms after 10 more": round(result["ten_more_ms"])}
    return [{"faces": result["faces"], **times, "peak MB": result["peak_mb"]}]
