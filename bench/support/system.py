"""Running programs, and what Linux says about them and about this machine."""

import json
import os
import re
import signal
import socket
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from bench.support.results import Json
from bench.support.timing import sampling, wait_for

LOOPBACK = "127.0.0.1"
CORES = os.cpu_count() or 1

Process = subprocess.Popen[bytes]


def run(*command: object, **options: Any) -> str:
    """Returns what the command prints. The options are those of `subprocess.run`."""
    return subprocess.check_output(list(map(str, command)), text=True, **options).strip()


def run_json(*command: object, **options: Any) -> Json:
    return json.loads(run(*command, **options))


def start(stack: ExitStack, *command: object, stop_with: int = signal.SIGKILL, **options: Any) -> Process:
    """Starts a program in the background. The stack stops it, together with all that it has started."""
    streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
    process = subprocess.Popen(list(map(str, command)), start_new_session=True, **(streams | options))
    stack.enter_context(process)

    @stack.callback
    def stop() -> None:
        # Once it was waited for, its id may belong to another process.
        if process.returncode is None:
            os.killpg(process.pid, stop_with)

    return process


def first_line(process: Process, containing: str = "") -> str:
    assert process.stdout
    for line in process.stdout:
        if containing.encode() in line:
            return line.decode().strip()
    raise RuntimeError(f"{process.args} ended with {process.wait()} before it was ready")


def memory_bytes(pid: int, field: str) -> int:
    """`VmRSS` is all memory, `VmHWM` its peak, and `RssAnon` leaves out pages of files. An ended process has none."""
    found = re.search(rf"{field}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(found[1]) * 1024 if found else 0


def memory_mb(pid: int, field: str) -> float:
    return memory_bytes(pid, field) / 1e6


class MemoryWatch:
    """The most own memory that some processes have used together, each with its children."""

    def __init__(self, stack: ExitStack, *pids: int) -> None:
        self.pids = list(pids)
        self.samples = stack.enter_context(sampling(self.now_mb, 0.1))

    def add(self, pid: int) -> None:
        self.pids.append(pid)

    def now_mb(self) -> float:
        return sum(map(memory_of_tree_mb, self.pids))

    def most_mb(self) -> float:
        return max([*self.samples, self.now_mb()])


def memory_of_tree_mb(pid: int) -> float:
    try:
        lists = Path(f"/proc/{pid}/task").glob("*/children")
        children = [int(child) for one in lists for child in one.read_text().split()]
        return memory_mb(pid, "RssAnon") + sum(map(memory_of_tree_mb, children))
    except OSError:
        # The process or one of its threads has ended.
        return 0


def wait_until_idle(pid: int) -> None:
    """Waits until a process has used hardly any processor time for a second."""

    def ticks() -> int:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        return int(fields[11]) + int(fields[12])

    def is_idle() -> bool:
        before = ticks()
        time.sleep(1)
        return ticks() - before <= 5

    wait_for(is_idle, 0)


def reset_peak_memory(pid: int) -> None:
    Path(f"/proc/{pid}/clear_refs").write_text("5")


def free_port() -> int:
    with socket.create_server((LOOPBACK, 0)) as listener:
        return listener.getsockname()[1]


def processor() -> str:
    found = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    return found[1] if found else "unknown"


def hardware() -> str:
    return f"{CORES} cores ({processor()})"
