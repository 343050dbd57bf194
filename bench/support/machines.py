"""PCs for benchmarks, as network namespaces. This needs root and iproute2."""

import ctypes
import http.client
import json
import os
import queue
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from pathlib import Path

from bench.support import folders, system
from bench.support.client import Client
from bench.support.device import api_token
from bench.support.results import Json, NotMeasured
from bench.support.settings import KINFOLIO
from bench.support.system import LOOPBACK
from bench.support.timing import in_thread, seconds, wait_for

# The ports of two PCs. The API is on the port above each.
PORTS = (9000, 9010)


def need_root() -> None:
    if os.geteuid() != 0:
        raise NotMeasured("network namespaces need root")


class Machine:
    """A folder and a network namespace with only loopback. A machine `beside` another one shares its namespace."""

    def __init__(self, stack: ExitStack, name: str, beside: "Machine | None" = None) -> None:
        self.stack = stack
        self.name = f"kinfolio-{os.getpid()}-{name}"
        self.folder = folders.temporary(stack)
        self.library = self.folder / "library"
        self.program = ["env", f"XDG_STATE_HOME={self.folder}", KINFOLIO, "--data", self.library]
        if beside:
            self.name = beside.name
            return
        subprocess.run(["ip", "netns", "add", self.name], check=True)
        stack.callback(subprocess.run, ["ip", "netns", "del", self.name])
        self.set_up("ip link set lo up")

    def run(self, *words: object) -> str:
        return system.run("ip", "netns", "exec", self.name, *words)

    def set_up(self, *lines: str) -> None:
        for line in lines:
            self.run(*line.split())

    def start(self, *words: object, ready: str = "") -> int:
        """Starts a server, and waits for its first line with `ready`. Returns its process id."""
        server = system.start(self.stack, "ip", "netns", "exec", self.name, *words)
        system.first_line(server, ready)
        return server.pid

    def kinfolio(self, *words: object) -> Json:
        return json.loads(self.run(*self.program, *words, "--json"))

    def new_socket(self) -> socket.socket:
        def create() -> socket.socket:
            with Path("/run/netns", self.name).open() as namespace:
                if ctypes.CDLL(None).setns(namespace.fileno(), 0) != 0:
                    raise OSError(f"cannot enter the namespace {self.name}")
            return socket.socket()

        # Only that thread changes its namespace.
        return in_thread(create).result()

    def serve(self, port: int) -> int:
        self.api_port = port + 1
        return self.start(*self.program, "serve", f"--peer={LOOPBACK}:{port}", f"--api={LOOPBACK}:{self.api_port}")

    def get(self, route: str) -> Json:
        with closing(http.client.HTTPConnection(LOOPBACK, self.api_port)) as connection:
            connection.sock = self.new_socket()
            connection.sock.connect((LOOPBACK, self.api_port))
            return Client(connection, api_token(self.library)).get(route)

    def start_backup(self) -> None:
        (self.folder / "backup").mkdir()
        self.kinfolio("household", "--bucket", self.folder / "backup", "--encrypt-bucket", "yes")

    def backed_up(self) -> int:
        """The number of originals that were written to the backup, read back and recorded."""
        return (self.get("ledger")["bucket"] or {}).get("originals") or 0

    def originals(self, ids: list[str]) -> list[Path]:
        return [self.library / "blobs" / one[:2] / one[2:4] / one for one in ids]


def seconds_until_all_exist(files: list[Path]) -> float:
    missing = list(files)

    def is_complete() -> bool:
        while missing and missing[-1].exists():
            missing.pop()
        return not missing

    return seconds(wait_for, is_complete, pause_s=0.01)


def two_pcs(stack: ExitStack, round_trip_ms: int = 0) -> tuple[Machine, Machine]:
    """Two PCs that reach each other at `PORTS`. Not every kernel has netem, so a relay adds the delay."""
    first = Machine(stack, "first")
    second = Machine(stack, "second", beside=None if round_trip_ms else first)
    if round_trip_ms:
        relay(second, first, PORTS[0], round_trip_ms / 2000)
        relay(first, second, PORTS[1], round_trip_ms / 2000)
    return first, second


def in_background(work: Callable[[], None]) -> None:
    def until_closed() -> None:
        with suppress(OSError):
            work()

    threading.Thread(target=until_closed, daemon=True).start()


def relay(client: Machine, server: Machine, port: int, delay_s: float) -> None:
    listener = client.new_socket()
    listener.bind((LOOPBACK, port))
    listener.listen()
    server.stack.callback(listener.shutdown, socket.SHUT_RDWR)

    def accept() -> None:
        while True:
            near, _ = listener.accept()
            far = server.new_socket()
            if far.connect_ex((LOOPBACK, port)) == 0:
                copy_later(near, far, delay_s)
                copy_later(far, near, delay_s)
            else:
                near.close()

    in_background(accept)


def copy_later(source: socket.socket, target: socket.socket, delay_s: float) -> None:
    on_the_way: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()
    target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def receive() -> None:
        try:
            while data := source.recv(1 << 20):
                on_the_way.put((time.monotonic() + delay_s, data))
        finally:
            on_the_way.put((0, b""))

    def send() -> None:
        for due, data in iter(on_the_way.get, (0, b"")):
            if (early_s := due - time.monotonic()) > 0:
                time.sleep(early_s)
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)

    in_background(receive)
    in_background(send)
