"""Measures how fast originals and edits cross a slow network with a queue of two seconds, beside plain TCP.

Two PCs and a router are network namespaces, so this needs root and iproute2.
"""

import random
import sys
import time
from contextlib import ExitStack

from bench.support.device import all_vote
from bench.support.machines import Machine, need_root
from bench.support.results import Result, Row, document, table, yes_or_no
from bench.support.rounds import spread, with_range
from bench.support.settings import amount
from bench.support.timing import wait_for

FILES = 8
SECONDS_OF_DATA = 48
SINK = """
import socket
server = socket.create_server(("10.78.0.2", 9000))
print(flush=True)
peer, _ = server.accept()
while peer.recv(65536):
    pass
"""
SOURCE = """
import socket, sys, time
began = time.monotonic()
peer = socket.create_connection(("10.78.0.2", 9000))
peer.sendall(bytes(int(sys.argv[1])))
peer.shutdown(socket.SHUT_WR)
peer.recv(1)
print(time.monotonic() - began)
"""


def measure(_stack: ExitStack) -> Result:
    need_root()
    cases = [compare(megabits, has_firewall) for megabits in (1, 10) for has_firewall in (False, True)]
    head = ["Mbit/s", "sender behind a firewall", "originals, share of TCP", "slowest edit, s"]
    rows = [
        [case["megabits"], yes_or_no(case["firewall"]), with_range(case["ratio"]), f"{case['edit_s']:.1f}"]
        for case in cases
    ]
    return Result(cases, document("# Slow networks", table(head, rows)))


def compare(megabits: int, has_firewall: bool) -> Row:
    runs = []
    for _ in range(amount("ROUNDS", 3)):
        with ExitStack() as stack:
            runs.append(transfer(stack, megabits, has_firewall))
    return {
        "megabits": megabits,
        "firewall": has_firewall,
        "ratio": spread(run["ratio"] for run in runs),
        "edit_s": max(run["edit_s"] for run in runs),
    }


def pcs_on_slow_network(stack: ExitStack, megabits: int) -> tuple[Machine, Machine]:
    router = Machine(stack, "router")
    sender = Machine(stack, "sender")
    receiver = Machine(stack, "receiver")
    router.set_up("ip link add lan up type bridge")
    for n, pc in enumerate((sender, receiver), 1):
        router.set_up(
            f"ip link add p{n} up master lan type veth peer name eth0 netns {pc.name}",
            f"tc qdisc add dev p{n} root tbf rate {megabits}mbit burst 32k latency 2s",
        )
        pc.set_up(f"ip addr add 10.78.0.{n}/24 dev eth0", "ip link set eth0 up")
        pc.set_up("ip route replace 10.78.0.0/24 dev eth0 congctl cubic")
    return sender, receiver


def transfer(stack: ExitStack, megabits: int, has_firewall: bool) -> Row:
    sender, receiver = pcs_on_slow_network(stack, megabits)
    total = megabits * 125_000 * SECONDS_OF_DATA
    receiver.start(sys.executable, "-c", SINK)
    plain_s = float(sender.run(sys.executable, "-c", SOURCE, total))

    if has_firewall:
        sender.set_up("ip rule add ipproto tcp sport 8788 blackhole")
    receiver.kinfolio("init", "--name", "Bench", "--device", "Receiver")
    receiver.start(*receiver.program, "serve")
    sender.kinfolio("join", receiver.kinfolio("invite")["invitation"], "--device", "Sender")
    sender.start(*sender.program, "serve")
    wait_for(lambda: all_vote(receiver.kinfolio("status")))
    receiver.kinfolio("transfers", "--pause")
    files = [sender.folder / f"{n}.bin" for n in range(FILES)]
    for file in files:
        file.write_bytes(random.randbytes(total // FILES))
    ids = sender.kinfolio("import", *files)["ids"]

    def edit(by: Machine, shown_on: Machine, text: str) -> float:
        began = time.monotonic()
        by.kinfolio("edit", ids[0], "--caption", text)
        wait_for(lambda: shown_on.kinfolio("show", ids[0])["caption"] == text)
        return time.monotonic() - began

    edits: list[float] = []
    began = time.monotonic()
    receiver.kinfolio("transfers", "--resume")
    while time.monotonic() - began < SECONDS_OF_DATA / 2:
        time.sleep(4)
        edits += [edit(sender, receiver, f"there {len(edits)}"), edit(receiver, sender, f"back {len(edits)}")]
    wait_for(lambda: len(list(receiver.folder.glob("library/blobs/??/??/*"))) == FILES)
    ratio = plain_s / (time.monotonic() - began)
    return {"ratio": ratio, "edit_s": max(edits)}
