"""Measures how fast originals and edits cross a slow network with a queue of two seconds, beside plain TCP.

Two PCs and a router are network namespaces, so this needs root and iproute2.
"""

import argparse
import json
import os
import random
import sys
import time
from contextlib import ExitStack
from pathlib import Path

from bench_machines import Machine, seconds_until

FILES = 8
SECONDS_OF_DATA = 48
SINK = """import socket
server = socket.create_server(("10.78.0.2", 9000)); print(flush=True); peer = server.accept()[0]
while peer.recv(65536): pass"""
SOURCE = """import socket, sys, time
began = time.monotonic(); peer = socket.create_connection(("10.78.0.2", 9000)); peer.sendall(bytes(int(sys.argv[1])))
peer.shutdown(socket.SHUT_WR); peer.recv(1); print(time.monotonic() - began)"""


def measure(stack: ExitStack, program: str, megabits: int, has_firewall: bool) -> dict[str, float]:
    router, sender, receiver = (Machine(stack, name, program) for name in ("router", "sender", "receiver"))
    router.set_up("ip link add lan up type bridge")
    for n, pc in enumerate((sender, receiver), 1):
        router.set_up(
            f"ip link add p{n} up master lan type veth peer name eth0 netns {pc.name}",
            f"tc qdisc add dev p{n} root tbf rate {megabits}mbit burst 32k latency 2s",
        )
        pc.set_up(f"ip addr add 10.78.0.{n}/24 dev eth0", "ip link set eth0 up")
        pc.set_up("ip route replace 10.78.0.0/24 dev eth0 congctl cubic")
    total = megabits * 125_000 * SECONDS_OF_DATA
    receiver.start(sys.executable, "-c", SINK)
    plain_s = float(sender.run(sys.executable, "-c", SOURCE, str(total)))

    if has_firewall:
        sender.set_up("ip rule add ipproto tcp sport 8788 blackhole")
    receiver.kinfolio("init", "--name", "Bench", "--device", "Receiver")
    receiver.start(*receiver.program, "serve")
    sender.kinfolio("join", receiver.kinfolio("invite")["invitation"], "--device", "Sender")
    sender.start(*sender.program, "serve")
    seconds_until(lambda: all(one["role"] == "voter" for one in receiver.kinfolio("status")["members"]))
    receiver.kinfolio("transfers", "--pause")
    files = [sender.folder / f"{n}.bin" for n in range(FILES)]
    for file in files:
        file.write_bytes(random.randbytes(total // FILES))
    ids = sender.kinfolio("import", *map(str, files))["ids"]

    def edit(by: Machine, shown_on: Machine, text: str) -> float:
        began = time.monotonic()
        by.kinfolio("edit", ids[0], "--caption", text)
        seconds_until(lambda: shown_on.kinfolio("show", ids[0])["caption"] == text)
        return time.monotonic() - began

    began, edits = time.monotonic(), []
    receiver.kinfolio("transfers", "--resume")
    while time.monotonic() - began < SECONDS_OF_DATA / 2:
        time.sleep(4)
        edits += [edit(sender, receiver, f"there {len(edits)}"), edit(receiver, sender, f"back {len(edits)}")]
    seconds_until(lambda: len(list(receiver.folder.glob("library/blobs/??/??/*"))) == FILES)
    ratio = plain_s / (time.monotonic() - began)
    return {"megabits": megabits, "firewall": has_firewall, "plain_s": plain_s, "ratio": ratio, "edit_s": max(edits)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kinfolio", required=True)
    parser.add_argument("--report", required=True, type=Path)
    args = parser.parse_args()
    if os.geteuid() != 0:
        print("Slow networks were not measured: network namespaces need root.")
        return
    rows = []
    text = "# Slow networks\n\n| Mbit/s | sender behind a firewall | originals, share of TCP | slowest edit, s |\n"
    text += "|---|---|---|---|\n"
    for megabits in (1, 10):
        for has_firewall in (False, True):
            with ExitStack() as stack:
                row = measure(stack, args.kinfolio, megabits, has_firewall)
            rows.append(row)
            text += f"| {megabits} | {'yes' if has_firewall else 'no'} | {row['ratio']:.2f} | {row['edit_s']:.1f} |\n"
    (args.report / "network.json").write_text(json.dumps(rows, indent=2) + "\n")
    (args.report / "network.md").write_text(text)
    print(text)


if __name__ == "__main__":
    main()
