#!/usr/bin/env python3
"""Checks a Kinfolio ledger without any of Kinfolio's code: kinfolio ledger dump | check-ledger.py

Everything is computed from each block's original bytes. Numbers in them are little-endian.
"""

import hashlib
import json
import sys
from collections.abc import Iterable
from io import BytesIO

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

Members = dict[bytes, bytes]  # by device id: key (32 bytes), role (1), name with its length


def expect(holds: object, fault: str) -> None:
    if not holds:
        raise ValueError(fault)


class Reader(BytesIO):
    def take(self, count: int) -> bytes:
        expect(len(taken := self.read(count)) == count, "its bytes end too early")
        return taken

    def number(self, size: int) -> int:
        return int.from_bytes(self.take(size), "little")

    def blob(self) -> bytes:  # with its length
        return (size := self.take(4)) + self.take(int.from_bytes(size, "little"))

    def member(self) -> Members:
        member = self.take(33) + self.blob()
        return {digest("device", member[:32])[:16]: member}


def sha(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def digest(kind: str, data: bytes) -> bytes:
    return sha(f"kinfolio {kind} v1\0".encode() + data)


def grow(peaks: list[tuple[int, bytes]], leaf: bytes) -> None:  # RFC 6962, kept as its full subtrees
    size, node = 1, sha(b"\0" + leaf)
    while peaks and peaks[-1][0] == size:
        size, node = 2 * size, sha(b"\1" + peaks.pop()[1] + node)
    peaks.append((size, node))


def root(peaks: list[tuple[int, bytes]]) -> bytes:
    return sha(b"\1" + peaks[0][1] + root(peaks[1:])) if peaks[1:] else peaks[0][1] if peaks else sha(b"")


def members_hash(members: Members) -> bytes:
    return digest("members", len(members).to_bytes(4, "little") + b"".join(members[one] for one in sorted(members)))


class Chain:
    def __init__(self) -> None:
        self.height, self.edits, self.tip, self.recovery = 0, 0, bytes(32), b""
        self.members: Members = {}
        self.epochs: list[bytes] = []  # the first one is the household's id
        self.history: list[tuple[int, bytes]] = []

    def follow(self, kind: int, body: bytes, branch: int) -> Members:
        """The members after an edit, if it takes effect."""
        edit, members = Reader(body), dict(self.members)
        if kind == 1:  # founds the household
            expect(not self.epochs, "the household is founded twice")
            _name, _nonce, self.recovery = edit.blob(), edit.take(32), edit.take(32)
            for _ in range(edit.number(4)):
                members |= edit.member()
            self.members, self.epochs = members, [digest("household", body)]
        elif kind == 3 and edit.take(32) == members_hash(members):  # 1 joins, 2 role, 3 leaves, 4 name, 5 key
            if (change := edit.number(1)) == 1:
                members |= edit.member()
            elif change == 5:  # void unless exactly the devices that are members get the new recovery key
                replaced, new, _author = (edit.take(32) for _ in range(3))
                given = {edit.take(16): edit.blob() for _ in range(edit.number(4))}
                if replaced == self.recovery and set(given) == {id for id, m in members.items() if m[32] != 3}:
                    self.recovery = new
            elif (old := members.pop(device := edit.take(16), b"")) and change != 3:
                members[device] = old[:32] + edit.take(1) + old[33:] if change == 2 else old[:33] + edit.blob()
        elif kind == 5:  # starts an epoch, on a device that has survived or one that was restored
            expect(branch == len(self.epochs), "its epoch has the wrong number")
            nonce, restored = edit.take(32), edit.number(1) == 2
            members = edit.member() if restored else {id: m for id, m in members.items() if m[32] != 3}
            device = min(members) if restored else edit.take(16)
            self.epochs.append(digest("epoch", self.tip + device + nonce))
            if restored:
                signed = digest("restored", self.epochs[0] + self.epochs[-1] + members[device])
                Ed25519PublicKey.from_public_bytes(self.recovery).verify(edit.take(64), signed)
            members = {id: m[:32] + (b"\1" if id == device else b"\2") + m[33:] for id, m in members.items()}
        return members

    def add(self, raw: bytes) -> None:
        block, after = Reader(raw), self.members
        expect((block.number(1), block.number(8)) == (1, self.height), "its version or height is wrong")
        previous, config, config_next, history, edits_root = (block.take(32) for _ in range(5))
        count, _state_root, _time_and_owners = block.number(4), block.take(32 * block.number(1)), block.take(72)
        header, leaves = raw[: block.tell()], list[tuple[int, bytes]]()
        expect((previous, history) == (self.tip, root(self.history)), "it is not linked to the blocks before it")
        for _ in range(block.number(4)):
            author, branch, first, base = block.take(32), block.number(4), block.take(8), block.take(8)
            signature, size, batch, keys = block.take(64), block.take(4), list[tuple[int, bytes]](), self.members
            for index in range(int.from_bytes(size, "little")):
                payload, seq = block.take(1) + block.blob(), int.from_bytes(first, "little") + index
                for tree in (batch, leaves):
                    grow(tree, author + seq.to_bytes(8, "little") + base + payload)
                if payload[0] in (1, 3, 5):
                    after = self.follow(payload[0], payload[5:], branch)
                    keys = keys if payload[0] == 3 else after
            expect(author[:16] in keys and branch < len(self.epochs), "an author or an epoch is unknown")
            signed = digest("batch", self.epochs[0] + self.epochs[branch] + author + first + base + size + root(batch))
            Ed25519PublicKey.from_public_bytes(keys[author[:16]][:32]).verify(signature, signed)
        expect(not block.read(), "bytes follow its end")
        expect((count, edits_root) == (sum(size for size, _ in leaves), root(leaves)), "its Merkle root is wrong")
        expect(config == members_hash(self.members), "its members are wrong")
        self.members = self.members if config_next == config else after
        expect(config_next == members_hash(self.members), "its next members are wrong")
        self.height, self.edits, self.tip = self.height + 1, self.edits + count, digest("block", header)
        grow(self.history, self.tip)


def check(lines: Iterable[bytes]) -> str:
    """Says what was checked. Raises ValueError with the first fault."""
    chain, ended = Chain(), False
    for number, line in enumerate(lines, 1):
        try:
            record = json.loads(line)
            expect(not ended, "it follows the last line")
            if ended := "bytes" not in record:
                computed = {"blocks": chain.height, "edits": chain.edits, "tip": chain.tip.hex()}
            else:
                chain.add(raw := bytes.fromhex(record["bytes"]))
                computed = {"height": chain.height - 1, "hash": chain.tip.hex(), "bytes": raw.hex()}
            expect(all(record.get(name) == value for name, value in computed.items()), "it differs from the bytes")
        except (ValueError, TypeError, AttributeError, OverflowError, InvalidSignature) as error:
            raise ValueError(f"line {number}: {str(error) or 'a signature is wrong'}") from error
    expect(ended and chain.epochs, "the dump is incomplete")
    return f"{chain.height} blocks, {chain.edits} edits, household {chain.epochs[0].hex()}, tip {chain.tip.hex()}"


if __name__ == "__main__":
    if sys.argv[1:2] in (["-h"], ["--help"]):
        sys.exit(print(__doc__))
    try:
        with open(sys.argv[1], "rb") if sys.argv[1:] else sys.stdin.buffer as dump:
            print("No fault found:", check(dump))
    except OSError as error:
        sys.exit(f"Cannot read the dump: {error}")
    except ValueError as fault:
        sys.exit(f"FAULT: {fault}. Dump the ledger again, or on another device.")
