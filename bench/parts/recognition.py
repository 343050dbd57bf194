"""The time from the end of an import until faces and descriptions are searchable.

The peer is ONNX Runtime alone with the same graphs. It gets ready tensors, has no start, and skips the two models that
look at each face that was found. It runs once with a session for each core and once with all cores in one session, and
the faster way counts.
"""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from pathlib import Path

import numpy as np
import onnxruntime
from PIL import Image, ImageOps

from bench.parts import descriptions
from bench.support import folders, system
from bench.support.device import Device
from bench.support.results import Json, Result, Row, document, expect, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.settings import CACHE, PROGRAMS, TOOLS, amount
from bench.support.timing import milliseconds, quantile_low, wait_for

OWN = "kinfolio"
LARGER = "kinfolio, ten times as many"
RUNTIME = "ONNX Runtime alone"
PHOTO_SIZE = (1600, 1200)
# What the models get for the preview of such a photo: the detector gets it in two sizes.
INPUTS = [("detect.onnx", (832, 1088)), ("detect.onnx", (256, 320)), ("describe.onnx", (224, 224))]
WEIGHTS = CACHE / "test-siglip2/siglip2"
REQUESTS = {"search": "search?limit=100&group=true&q=", "page": "timeline/{month}?group=true&limit=500"}
SAMPLES = 100
# A person clicks about this often. A processor that rests in between answers more slowly than one in a tight loop.
SAMPLE_PAUSE_S = 0.03


def measure(stack: ExitStack) -> Result:
    count = amount("ANALYSED", 100)
    work = folders.temporary(stack)
    descriptions.collect(descriptions.labels("test")[0], [TOOLS / "bench-pictures"], work / "pictures")
    small, large = (write_photos(work, photos) for photos in (count, 10 * count))
    system.run(PROGRAMS / "vision_bench", "graphs", work, CACHE / "test-models", WEIGHTS.parent)
    programs: dict[str, Callable[[], Row]] = {
        OWN: partial(kinfolio, small),
        RUNTIME: partial(runtime_alone, work, count),
        LARGER: partial(kinfolio, large, measures_requests=True),
    }
    runs = alternate(programs)
    figures = {"photos": count, "programs": {name: summary(runs, name) for name in runs}}
    return Result(figures, markdown(figures))


def write_photos(work: Path, count: int) -> Path:
    """Each photo is another crop, because files with the same picture share their findings."""
    folder = work / str(count)
    folder.mkdir()
    pictures = sorted((work / "pictures").iterdir())
    for number in range(count):
        picture = Image.open(pictures[number % len(pictures)])
        photo = ImageOps.fit(picture, PHOTO_SIZE, bleed=0.01 * (number // len(pictures) % 40))
        photo.putpixel((0, 0), (number % 256, number // 256 % 256, 0))
        photo.save(folder / f"{number}.jpg", quality=90)
    return folder


def kinfolio(photos: Path, *, measures_requests: bool = False) -> Row:
    count = len(list(photos.iterdir()))
    with ExitStack() as stack:
        device = Device(folders.temporary(stack), inherits_models=False)
        device.init()
        server = descriptions.ServerWithModels(stack, device)

        def is_done(*names: str) -> bool:
            return all(job["done"] == count for job in server.get("recognition")["jobs"] if job["job"] in names)

        # The first request tries the models out, which happens once after a start.
        is_done()
        system.wait_until_idle(server.pid)
        device.run("import", photos)
        began = time.monotonic()
        memory = system.MemoryWatch(stack, server.pid)
        wait_for(lambda: is_done("faces", "scenes"), 0.25, limit_s=10 * count)
        figures = {"ms": (time.monotonic() - began) * 1000 / count, "most_mb": memory.most_mb()}
        if measures_requests:
            busy = request_times(server)
            expect("whether things were still analysed during the requests", is_done("things"), False)
            wait_for(partial(is_done, "things"), 0.25, limit_s=10 * count)
            system.wait_until_idle(server.pid)
            figures |= {f"{name}_slowdown": busy[name] / ms for name, ms in request_times(server).items()}
        return figures


def request_times(server: descriptions.ServerWithModels) -> dict[str, float]:
    """The p95 of each kind of request, in milliseconds."""
    month = server.get("timeline")["months"][0]["month"]
    times: dict[str, list[float]] = {name: [] for name in REQUESTS}
    client = server.new_client()
    for _ in range(SAMPLES):
        for name, path in REQUESTS.items():
            times[name].append(milliseconds(client.get, path.format(month=month)))
            time.sleep(SAMPLE_PAUSE_S)
    client.close()
    return {name: quantile_low(some, 0.95) for name, some in times.items()}


def runtime_alone(graphs: Path, count: int) -> Row:
    ways = {(system.CORES, 1), (1, system.CORES)}
    return {"ms": min(runtime_ms(graphs, count // 2, copies, threads) for copies, threads in ways)}


def runtime_ms(graphs: Path, count: int, copies: int, threads: int) -> float:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = threads
    options.add_session_config_entry("session.model_external_initializers_file_folder_path", str(WEIGHTS))
    runs = []
    for name, size in INPUTS:
        session = onnxruntime.InferenceSession((graphs / name).read_bytes(), options)
        tensor = np.random.default_rng(0).random((1, 3, *size), np.float32)
        runs.append(partial(session.run, None, {session.get_inputs()[0].name: tensor}))

    def analyse(_number: int) -> None:
        for run in runs:
            run()

    analyse(0)
    with ThreadPoolExecutor(copies) as pool:
        return milliseconds(lambda: list(pool.map(analyse, range(count)))) / count


def summary(runs: dict[str, list[Row]], name: str) -> Row:
    figures = {figure: spread(run[figure] for run in runs[name]) for figure in runs[name][0]}
    for key, own in (("speedup", OWN), ("speedup_of_larger", LARGER)):
        figures[key] = speedup([run["ms"] for run in runs[own]], [run["ms"] for run in runs[name]])
    return figures


def markdown(figures: Json) -> str:
    rows = [
        {
            "program": name,
            "ms a photo": with_range(program["ms"]),
            "Kinfolio is, ×": with_range(program["speedup"]),
            "with ten times as many, ×": with_range(program["speedup_of_larger"]),
            "most memory, MB": with_range(program["most_mb"]) if "most_mb" in program else "",
        }
        for name, program in figures["programs"].items()
    ]
    larger = figures["programs"][LARGER]
    return document(
        f"# Faces and descriptions of {figures['photos']} photos, on {system.hardware()}",
        keyed_table(rows),
        f"During the analysis, the p95 of a search is {with_range(larger['search_slowdown'])} times that of an idle "
        f"device, and that of a page of the timeline {with_range(larger['page_slowdown'])} times.",
    )
