"""Measures how fast originals reach a new device beside Syncthing, and an encrypted folder beside restic.

A sync is timed from the first file that the receiver creates until it has all, so starting and connecting do not count.
A backup is timed until all of it was read back. Each program has only loopback, in a network namespace.
"""

import os
import random
import shutil
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from bench.support import folders, system
from bench.support.machines import PORTS, Machine, need_root, seconds_until_all_exist, two_pcs
from bench.support.results import Result, Row, document, expect, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range
from bench.support.system import LOOPBACK
from bench.support.timing import wait_for

IMPORTED_BYTES = 1_100_000_000
SYNCTHING_OFF = (
    "globalAnnounceEnabled",
    "localAnnounceEnabled",
    "relaysEnabled",
    "natEnabled",
    "crashReportingEnabled",
    "setLowPriority",
)


@dataclass
class Work:
    count: int
    size: int
    round_trip_ms: int = 0

    def write_files(self, folder: Path, numbers: range | None = None) -> Path:
        """All files differ, and cannot be compressed."""
        folder.mkdir()
        noise = random.randbytes(2 * self.size)
        for number in numbers or range(self.count):
            mask = bytes(random.sample(range(256), 256))
            start = random.randrange(self.size)
            (folder / f"{number}.bin").write_bytes(noise[start : start + self.size].translate(mask))
        return folder


@dataclass
class Run:
    seconds: float
    # Of Kinfolio's devices together.
    most_mb: float = 0


Program = Callable[[ExitStack, Work], Run]


def measure(_stack: ExitStack) -> Result:
    need_root()
    figures = [compare(own, peer, work) for own, peer, work in CASES]
    larger = [ten_times(own, work) for own, work in [(sync, PHOTOS), (backup, SMALL_FILES)]]
    rows = [
        {
            "work": case["work"],
            "files": f"{case['files']} of {case['bytes'] // 1000} KB",
            "round trip, ms": case["ms"],
            "MB/s": with_range(case["mb_s"]),
            "most memory, MB": with_range(case["most_mb"]),
            "peer": case["peer"],
            "its MB/s": with_range(case["peer_mb_s"]),
            "Kinfolio is, ×": with_range(case["ratio"]),
        }
        for case in figures
    ]
    markdown = document("# Sync and backup", keyed_table(rows), "Ten times the size, one run:", keyed_table(larger))
    return Result({"cases": figures, "ten_times": larger}, markdown)


def compare(own: Program, peer: Program, work: Work) -> Row:
    runs = alternate({program.__name__: partial(run_once, program, work) for program in (own, peer)})
    own_s, peer_s = ([run.seconds for run in some] for some in runs.values())
    megabytes = work.count * work.size / 1e6
    return {
        "work": own.__name__,
        "peer": peer.__name__,
        "files": work.count,
        "bytes": work.size,
        "ms": work.round_trip_ms,
        "mb_s": spread(megabytes / took for took in own_s),
        "peer_mb_s": spread(megabytes / took for took in peer_s),
        "ratio": speedup(own_s, peer_s),
        "most_mb": spread(run.most_mb for run in runs[own.__name__]),
    }


def ten_times(own: Program, usual: Work) -> Row:
    work = Work(10 * usual.count, usual.size)
    row = {"work": own.__name__, "files": f"{work.count} of {work.size // 1000} KB"}
    if shutil.disk_usage(tempfile.gettempdir()).free < 2.4 * work.count * work.size:
        return row | {"MB/s": "no room", "most memory, MB": ""}
    run = run_once(own, work)
    return row | {"MB/s": round(work.count * work.size / 1e6 / run.seconds), "most memory, MB": round(run.most_mb)}


def with_library(pc: Machine, work: Work) -> tuple[list[str], int]:
    """Returns the ids of its files, and its process. They are imported in parts, so they need room only once."""
    pc.kinfolio("init", "--name", "Bench", "--device", "First")
    ids = []
    together = IMPORTED_BYTES // work.size
    for first in range(0, work.count, together):
        source = work.write_files(pc.folder / "source", range(first, min(first + together, work.count)))
        ids += pc.kinfolio("import", source)["ids"]
        folders.remove(source)
    expect("imported files", len(ids), work.count)
    os.sync()
    return ids, pc.serve(PORTS[0])


def sync(stack: ExitStack, work: Work) -> Run:
    sender, receiver = two_pcs(stack, work.round_trip_ms)
    ids, pid = with_library(sender, work)
    receiver.kinfolio("join", sender.kinfolio("invite")["invitation"], "--device", "Second")
    assert not any(receiver.library.glob("blobs/*/*"))
    memory = system.MemoryWatch(stack, pid, receiver.serve(PORTS[1]))
    wait_for(lambda: any(receiver.library.glob("blobs/*/*")), 0.01)
    return Run(seconds_until_all_exist(receiver.originals(ids)), memory.most_mb())


def syncthing(stack: ExitStack, work: Work) -> Run:
    pcs = two_pcs(stack, work.round_trip_ms)
    shared = [pc.folder / "photos" for pc in pcs]
    work.write_files(shared[0])
    os.sync()
    for pc in pcs:
        pc.run("syncthing", "generate", f"--home={pc.folder}", "--no-default-folder")
    ids = [pc.run("syncthing", f"--home={pc.folder}", "--device-id") for pc in pcs]
    devices = "".join(
        f'<device id="{one}"><address>tcp://{LOOPBACK}:{port}</address></device>'
        for one, port in zip(ids, PORTS, strict=True)
    )
    for pc, folder, port in zip(pcs, shared, PORTS, strict=True):
        (pc.folder / "config.xml").write_text(
            f"""<configuration version="36"><gui enabled="false"/>{devices}
            <folder id="photos" path="{folder}">{devices}</folder>
            <options><listenAddress>tcp://{LOOPBACK}:{port}</listenAddress><urAccepted>-1</urAccepted>
            {"".join(f"<{name}>false</{name}>" for name in SYNCTHING_OFF)}</options></configuration>"""
        )
        # Without its monitor, it is one process. The sender has hashed its files before the receiver starts.
        command = ["env", "STMONITORED=yes", "syncthing", f"--home={pc.folder}", "--no-browser", "--no-upgrade"]
        pc.start(*command, ready="Completed initial scan")
    wait_for(lambda: any(shared[1].glob("*.bin*")), 0.01)
    return Run(seconds_until_all_exist([shared[1] / file.name for file in shared[0].iterdir()]))


def backup(stack: ExitStack, work: Work) -> Run:
    pc = Machine(stack, "first")
    ids, pid = with_library(pc, work)
    memory = system.MemoryWatch(stack, pid)
    began = time.monotonic()
    pc.start_backup()
    wait_for(lambda: pc.backed_up() == len(ids), 0.05)
    return Run(time.monotonic() - began, memory.most_mb())


def restic(stack: ExitStack, work: Work) -> Run:
    pc = Machine(stack, "first")
    source = work.write_files(pc.folder / "source")
    command = ["env", "RESTIC_PASSWORD=bench", "restic", "--no-cache", "--repo", str(pc.folder / "backup")]
    pc.run(*command, "init")
    os.sync()
    began = time.monotonic()
    pc.run(*command, "backup", source)
    pc.run(*command, "check", "--read-data")
    return Run(time.monotonic() - began)


def run_once(program: Program, work: Work) -> Run:
    with ExitStack() as stack:
        return program(stack, work)


PHOTOS = Work(334, 3_000_000)
SMALL_FILES = Work(2000, 50_000)
CASES: list[tuple[Program, Program, Work]] = [
    (sync, syncthing, PHOTOS),
    (sync, syncthing, replace(PHOTOS, round_trip_ms=30)),
    (sync, syncthing, SMALL_FILES),
    (sync, syncthing, replace(SMALL_FILES, round_trip_ms=30)),
    (backup, restic, PHOTOS),
    (backup, restic, SMALL_FILES),
]
