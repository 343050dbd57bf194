"""Flips bits in a dump, one at a time, and expects a fault each time: flip-bits.py SCRIPT DUMP STRIDE

Flips every STRIDE-th bit of the text, and of the bytes of the blocks. Prints how many were flipped.
"""

import copy
import json
import runpy
import sys
from collections.abc import Iterator
from pathlib import Path

script, lines, stride = runpy.run_path(sys.argv[1]), Path(sys.argv[2]).read_bytes().splitlines(True), int(sys.argv[3])
check, chain, flips = script["check"], script["Chain"](), 0
check(lines)


def flipped(data: bytes) -> Iterator[bytes]:
    for bit in range(flips % stride, 8 * len(data), stride):
        yield data[: bit // 8] + bytes([data[bit // 8] ^ 1 << bit % 8]) + data[bit // 8 + 1 :]


def chain_so_far() -> object:
    twin = copy.copy(chain)
    vars(twin).update({name: copy.copy(value) for name, value in vars(chain).items()})
    return twin


# The check starts at the changed line, with the chain as it is before that line.
check.__globals__["Chain"] = chain_so_far
for number, line in enumerate(lines):
    check(lines[number:])
    record = json.loads(line)
    raw = bytes.fromhex(record.get("bytes", ""))
    in_bytes = (json.dumps(record | {"bytes": one.hex()}).encode() + b"\n" for one in flipped(raw))
    for changed in [*flipped(line), *in_bytes]:
        flips += 1
        try:
            check((changed + b"".join(lines[number + 1 :])).splitlines())
        except ValueError:
            continue
        sys.exit(f"not found in line {number + 1}: {changed!r}")
    if raw:
        chain.add(raw)
print(flips)
