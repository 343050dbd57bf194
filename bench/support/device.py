"""A library on this machine, its commands and its server."""

import json
import math
import os
import re
from collections.abc import Callable
from contextlib import ExitStack
from http.client import HTTPConnection
from pathlib import Path

from bench.support import folders, system
from bench.support.client import Client
from bench.support.results import Json
from bench.support.settings import KINFOLIO, PROGRAMS, SEED
from bench.support.timing import wait_for

ANY_PORT = f"{system.LOOPBACK}:0"
# The month in which `search_bench` puts its crowd.
CROWDED_MONTH = "2016-07"
POLL_S = 0.1


class Device:
    """`library` is absolute or inside `work`. What a library notes outside its own folder stays in `work`."""

    def __init__(self, work: Path, library: str | Path = "library", *, inherits_models: bool = True) -> None:
        self.library = work / library
        self.command = [KINFOLIO, "--data", self.library]
        self.env = os.environ | {"XDG_STATE_HOME": str(work / "state")}
        if not inherits_models:
            self.env.pop("KINFOLIO_MODELS", None)

    def run(self, *arguments: object) -> str:
        return system.run(*self.command, *arguments, env=self.env)

    def run_json(self, *arguments: object) -> Json:
        return json.loads(self.run(*arguments, "--json"))

    def init(self, *options: str) -> None:
        self.run("init", "--name", "Bench", *options)

    def join(self, member: "Device") -> None:
        self.run("join", member.run("invite"), "--device", self.library.name)

    def delete_catalogue_and_index(self) -> None:
        for name in ("catalog", "index"):
            folders.remove(self.library / name)

    def catalogue_mb(self) -> float:
        return folders.bytes_on_disk(self.library / "catalog/catalog.redb") / 1e6

    def generate_ledger(self, photos: int) -> None:
        """Creates the library with records that have no files."""
        print(system.run(PROGRAMS / "large_library", self.library, photos, photos, env=self.env))


class Server:
    """A running `kinfolio serve`."""

    def __init__(
        self,
        stack: ExitStack,
        device: Device,
        peer_address: str = ANY_PORT,
        started: Callable[[int], object] | None = None,
    ) -> None:
        """`started` gets the process id before the library is open."""
        command = [*device.command, "serve", "--api", ANY_PORT, "--peer", peer_address]
        self.process = system.start(stack, *command, env=device.env)
        self.pid = self.process.pid
        if started:
            started(self.pid)
        addresses = dict(re.findall(r"(\w+)=(\S+)", system.first_line(self.process, "api=")))
        self.address = addresses["api"]
        self.peer_address = addresses["peer"]
        self.token = api_token(device.library)
        self.api = self.new_client()

    def new_client(self) -> Client:
        return Client(HTTPConnection(self.address), self.token)

    def count(self, query: str) -> int:
        return self.api.get("search", limit=1, q=query)["total"]

    def wait_until_found(self, expected: dict[str, int]) -> None:
        """Waits until the index has followed, and each query finds its number of photos."""
        wait_for(lambda: not self.api.get("ledger").get("indexing"), POLL_S, limit_s=math.inf)
        wait_for(lambda: all(self.count(query) == count for query, count in expected.items()), POLL_S, limit_s=120)

    def stop(self) -> None:
        """Lets it close its library. The stack would kill it."""
        self.api.close()
        self.process.terminate()
        self.process.wait()


def api_token(library: Path) -> str:
    return (library / "api-token").read_text().strip()


def all_vote(status: Json) -> bool:
    return all(member["role"] == "voter" for member in status["members"])


def generate_indexed_library(work: Path, records: int, crowd: int = 0) -> Json:
    """Creates the library of `Device(work)`, with `crowd` of its records in one month. Returns how fast that was."""
    print(f"making {records} records")
    work.mkdir(exist_ok=True)
    made = system.run_json(PROGRAMS / "search_bench", "make", work, records, SEED, crowd, env=Device(work).env)
    print(json.dumps(made))
    return made
