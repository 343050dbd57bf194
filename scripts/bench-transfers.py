"""Measures how fast originals reach a new device beside Syncthing, and an encrypted folder beside restic.

A sync is timed from the first file that the receiver creates until it has all, so starting and connecting do not count.
A backup is timed until all of it was read back. Each program has only loopback, in a network namespace.
"""

import argparse
import json
import os
import random
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from bench_machines import LOOPBACK, PORTS, Machine, seconds_until, seconds_until_all_exist, two_pcs

PHOTO_BYTES = 3_000_000
SMALL_BYTES = 50_000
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
    program: str
    source: Path
    round_trip_ms: int


def with_library(pc: Machine, source: Path) -> list[str]:
    pc.kinfolio("init", "--name", "Bench", "--device", "First")
    ids = pc.kinfolio("import", str(source))["ids"]
    assert len(ids) == len(list(source.iterdir()))
    pc.serve(PORTS[0])
    return ids


def sync(stack: ExitStack, work: Work) -> float:
    sender, receiver = two_pcs(stack, work.program, work.round_trip_ms)
    ids = with_library(sender, work.source)
    receiver.kinfolio("join", sender.kinfolio("invite")["invitation"], "--device", "Second")
    assert not any(receiver.library.glob("blobs/*/*"))
    receiver.serve(PORTS[1])
    seconds_until(lambda: any(receiver.library.glob("blobs/*/*")), 0.01)
    return seconds_until_all_exist(receiver.originals(ids))


def syncthing(stack: ExitStack, work: Work) -> float:
    pcs = two_pcs(stack, work.program, work.round_trip_ms)
    folders = [pc.folder / "photos" for pc in pcs]
    pcs[0].run("cp", "-rl", str(work.source), str(folders[0]))
    for pc in pcs:
        pc.run("syncthing", "generate", f"--home={pc.folder}", "--no-default-folder")
    ids = [pc.run("syncthing", f"--home={pc.folder}", "--device-id").strip() for pc in pcs]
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
        pc.start(*command, ready=b"Completed initial scan")
    seconds_until(lambda: any(folders[1].glob("*.bin*")), 0.01)
    return seconds_until_all_exist([folders[1] / file.name for file in work.source.iterdir()])


def backup(stack: ExitStack, work: Work) -> float:
    pc = Machine(stack, "first", work.program)
    ids = with_library(pc, work.source)
    began = time.monotonic()
    pc.start_backup()
    seconds_until(lambda: pc.backed_up() == len(ids), 0.1)
    return time.monotonic() - began


def restic(stack: ExitStack, work: Work) -> float:
    pc = Machine(stack, "first", work.program)
    command = ["env", "RESTIC_PASSWORD=bench", "restic", "--no-cache", "--repo", str(pc.folder / "backup")]
    pc.run(*command, "init")
    began = time.monotonic()
    pc.run(*command, "backup", str(work.source))
    pc.run(*command, "check", "--read-data")
    return time.monotonic() - began


def seconds_of(run: Callable[[ExitStack, Work], float], work: Work) -> float:
    os.sync()
    with ExitStack() as stack:
        return run(stack, work)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kinfolio", required=True)
    parser.add_argument("--report", required=True, type=Path)
    parser.add_argument("--rounds", required=True, type=int)
    args = parser.parse_args()
    if os.geteuid() != 0:
        print("Sync and backup were not measured: network namespaces need root.")
        return
    rows = []
    text = "# Sync and backup\n\n| work | files | round trip, ms | MB/s | peer | its MB/s | Kinfolio is |\n"
    text += "|---|---|---|---|---|---|---|\n"
    for count, size, round_trips in ((334, PHOTO_BYTES, (0, 2, 30)), (2000, SMALL_BYTES, (0, 30))):
        with tempfile.TemporaryDirectory() as source:
            for number in range(count):
                Path(source, f"{number}.bin").write_bytes(random.randbytes(size))
            for own, peer, ms in [*((sync, syncthing, ms) for ms in round_trips), (backup, restic, 0)]:
                work = Work(args.kinfolio, Path(source), ms)
                rounds = [(seconds_of(own, work), seconds_of(peer, work)) for _ in range(args.rounds)]
                ours, theirs = (count * size / 1e6 / median(times) for times in zip(*rounds, strict=True))
                rows.append({"work": own.__name__, "bytes": size, "ms": ms, "mb_s": ours, "peer_mb_s": theirs})
                print(rows[-1], flush=True)
                text += f"| {own.__name__} | {count} of {size // 1000} KB | {ms} | {ours:.0f} | {peer.__name__} "
                text += f"| {theirs:.0f} | {ours / theirs:.2f} |\n"
    (args.report / "transfers.json").write_text(json.dumps(rows, indent=2) + "\n")
    (args.report / "transfers.md").write_text(text)
    print(text)


if __name__ == "__main__":
    main()
