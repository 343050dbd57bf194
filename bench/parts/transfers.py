"""Measures how fast originals reach a new device beside Syncthing, and an encrypted folder beside restic.

A sync is timed from the first file that the receiver creates until it has all, so starting and connecting do not count.
A backup is timed until all of it was read back. Each program has only loopback, in a network namespace.
"""

import os
import random
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from bench.support.machines import PORTS, Machine, need_root, seconds_until_all_exist, two_pcs
from bench.support.results import Result, document, keyed_table
from bench.support.settings import amount
from bench.support.system import LOOPBACK
from bench.support.timing import wait_for

# How many files, the bytes of each, and the round trips in milliseconds at which they are synced.
FILE_SETS = [(334, 3_000_000, (0, 2, 30)), (2000, 50_000, (0, 30))]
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
    source: Path
    round_trip_ms: int


# Does the work, and returns its seconds.
Program = Callable[[ExitStack, Work], float]


def measure(_stack: ExitStack) -> Result:
    need_root()
    figures = []
    rows = []
    for count, size, round_trips in FILE_SETS:
        cases = [(sync, syncthing, ms) for ms in round_trips] + [(backup, restic, 0)]
        with tempfile.TemporaryDirectory() as source:
            for number in range(count):
                Path(source, f"{number}.bin").write_bytes(random.randbytes(size))
            for own, peer, ms in cases:
                own_s, peer_s = median_seconds(own, peer, Work(Path(source), ms))
                mb_s = count * size / 1e6 / own_s
                peer_mb_s = count * size / 1e6 / peer_s
                figures.append({"work": own.__name__, "bytes": size, "ms": ms, "mb_s": mb_s, "peer_mb_s": peer_mb_s})
                print(figures[-1])
                row = {
                    "work": own.__name__,
                    "files": f"{count} of {size // 1000} KB",
                    "round trip, ms": ms,
                    "MB/s": round(mb_s),
                    "peer": peer.__name__,
                    "its MB/s": round(peer_mb_s),
                    "Kinfolio is": f"{mb_s / peer_mb_s:.2f}",
                }
                rows.append(row)
    return Result(figures, document("# Sync and backup", keyed_table(rows)))


def median_seconds(own: Program, peer: Program, work: Work) -> tuple[float, float]:
    own_times = []
    peer_times = []
    for _ in range(amount("ROUNDS", 3)):
        own_times.append(seconds_of(own, work))
        peer_times.append(seconds_of(peer, work))
    return median(own_times), median(peer_times)


def with_library(pc: Machine, source: Path) -> list[str]:
    pc.kinfolio("init", "--name", "Bench", "--device", "First")
    ids = pc.kinfolio("import", source)["ids"]
    assert len(ids) == len(list(source.iterdir()))
    pc.serve(PORTS[0])
    return ids


def sync(stack: ExitStack, work: Work) -> float:
    sender, receiver = two_pcs(stack, work.round_trip_ms)
    ids = with_library(sender, work.source)
    receiver.kinfolio("join", sender.kinfolio("invite")["invitation"], "--device", "Second")
    assert not any(receiver.library.glob("blobs/*/*"))
    receiver.serve(PORTS[1])
    wait_for(lambda: any(receiver.library.glob("blobs/*/*")), 0.01)
    return seconds_until_all_exist(receiver.originals(ids))


def syncthing(stack: ExitStack, work: Work) -> float:
    pcs = two_pcs(stack, work.round_trip_ms)
    folders = [pc.folder / "photos" for pc in pcs]
    pcs[0].run("cp", "-rl", work.source, folders[0])
    for pc in pcs:
        pc.run("syncthing", "generate", f"--home={pc.folder}", "--no-default-folder")
    ids = [pc.run("syncthing", f"--home={pc.folder}", "--device-id") for pc in pcs]
    devices = "".join(
        f'<device id="{one}"><address>tcp://{LOOPBACK}:{port}</address></device>'
        for one, port in zip(ids, PORTS, strict=True)
    )
    for pc, folder, port in zip(pcs, folders, PORTS, strict=True):
        (pc.folder / "config.xml").write_text(
            f"""<configuration version="36"><gui enabled="false"/>{devices}
            <folder id="photos" path="{folder}">{devices}</folder>
            <options><listenAddress>tcp://{LOOPBACK}:{port}</listenAddress><urAccepted>-1</urAccepted>
            {"".join(f"<{name}>false</{name}>" for name in SYNCTHING_OFF)}</options></configuration>"""
        )
        # Without its monitor, it is one process. The sender has hashed its files before the receiver starts.
        command = ["env", "STMONITORED=yes", "syncthing", f"--home={pc.folder}", "--no-browser", "--no-upgrade"]
        pc.start(*command, ready="Completed initial scan")
    wait_for(lambda: any(folders[1].glob("*.bin*")), 0.01)
    return seconds_until_all_exist([folders[1] / file.name for file in work.source.iterdir()])


def backup(stack: ExitStack, work: Work) -> float:
    pc = Machine(stack, "first")
    ids = with_library(pc, work.source)
    began = time.monotonic()
    pc.start_backup()
    wait_for(lambda: pc.backed_up() == len(ids), 0.1)
    return time.monotonic() - began


def restic(stack: ExitStack, work: Work) -> float:
    pc = Machine(stack, "first")
    command = ["env", "RESTIC_PASSWORD=bench", "restic", "--no-cache", "--repo", str(pc.folder / "backup")]
    pc.run(*command, "init")
    began = time.monotonic()
    pc.run(*command, "backup", work.source)
    pc.run(*command, "check", "--read-data")
    return time.monotonic() - began


def seconds_of(run: Program, work: Work) -> float:
    os.sync()
    with ExitStack() as stack:
        return run(stack, work)
