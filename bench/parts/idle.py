"""What three connected devices cost while nobody uses them, beside three idle members of etcd.

It counts processor time and how often a thread is woken. Then it does the same for a device whose two others are off.
"""

import time
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import NamedTuple

from bench.support import folders, system
from bench.support.device import Device, Server
from bench.support.results import Result, Row, document, table
from bench.support.system import Process
from bench.support.timing import in_thread

SETTLING_S = 20
MEASURED_S = 60
LABELS = {
    "connected": "one of three devices",
    "alone": "a device whose two others are off",
    "etcd": "one of three members of etcd",
}


class Counters(NamedTuple):
    running_ns: int = 0
    wakeups: int = 0


def measure(stack: ExitStack) -> Result:
    work = folders.temporary(stack)
    devices = start_household(stack, work)
    members = start_etcd(stack, work)
    time.sleep(SETTLING_S)
    measuring_etcd = in_thread(mean_cost, members)
    connected = mean_cost(devices)
    etcd = measuring_etcd.result()
    for process in members + devices[1:]:
        process.terminate()
    time.sleep(SETTLING_S)
    figures = {"connected": connected, "alone": mean_cost(devices[:1]), "etcd": etcd}

    rows = [
        [LABELS[name], f"{cost['cpu_percent']:.3f}", f"{cost['wakeups_per_s']:.1f}"] for name, cost in figures.items()
    ]
    markdown = document(
        "# Idle",
        f"Per process, over {MEASURED_S} seconds, on loopback.",
        table(["process", "% of a core", "wake-ups a second"], rows),
    )
    return Result(figures, markdown)


def start_household(stack: ExitStack, work: Path) -> list[Process]:
    founder = Device(work, "a")
    founder.init()
    servers = [Server(stack, founder)]
    for name in ("b", "c"):
        device = Device(work, name)
        device.join(founder)
        servers.append(Server(stack, device))
    founder.run("sample", "--count", 20, "--to", work / "photos")
    founder.run("import", work / "photos")
    return [server.process for server in servers]


def start_etcd(stack: ExitStack, work: Path) -> list[Process]:
    def free_url() -> str:
        return f"http://{system.LOOPBACK}:{system.free_port()}"

    peer_urls = {name: free_url() for name in ("m0", "m1", "m2")}
    cluster = ",".join(f"{name}={url}" for name, url in peer_urls.items())
    members = []
    for name, peer_url in peer_urls.items():
        client_url = free_url()
        options = [
            f"--name={name}",
            f"--data-dir={work / name}",
            f"--initial-cluster={cluster}",
            "--log-level=error",
            f"--listen-peer-urls={peer_url}",
            f"--initial-advertise-peer-urls={peer_url}",
            f"--listen-client-urls={client_url}",
            f"--advertise-client-urls={client_url}",
        ]
        members.append(system.start(stack, "etcd", *options))
    return members


def mean_cost(processes: list[Process]) -> Row:
    before = thread_counters(processes)
    time.sleep(MEASURED_S)
    running_ns = 0
    wakeups = 0
    for thread, now in thread_counters(processes).items():
        earlier = before.get(thread, Counters())
        running_ns += now.running_ns - earlier.running_ns
        wakeups += now.wakeups - earlier.wakeups
    total_s = MEASURED_S * len(processes)
    return {"cpu_percent": 100 * running_ns / 1e9 / total_s, "wakeups_per_s": wakeups / total_s}


def thread_counters(processes: list[Process]) -> dict[Path, Counters]:
    threads = {}
    for process in processes:
        assert process.poll() is None, f"{process.args} has ended"
        for thread in Path(f"/proc/{process.pid}/task").iterdir():
            # The thread may have just ended.
            with suppress(OSError):
                running_ns, _, wakeups = map(int, (thread / "schedstat").read_text().split())
                threads[thread] = Counters(running_ns, wakeups)
    return threads
