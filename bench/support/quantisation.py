"""Makes numbered variants of a photo by changing how its coefficients are scaled.

Each has other pixels, and takes as long to decode as the photo itself.
"""

import re
import struct

# The offsets of the two colour planes in HEVC.
OFFSETS = [(blue, red) for blue in range(-12, 13) for red in range(-12, 13)]
PPS = 34


def of_jpeg(jpeg: bytes, number: int) -> bytes:
    """Adds the digits of the number to the first values of the first table."""
    changed = bytearray(jpeg)
    at = 2
    while jpeg[at + 1] != 0xDB:
        at += 2 + int.from_bytes(jpeg[at + 2 : at + 4], "big")
    for position, digit in enumerate(reversed(f"{number:08o}")):
        changed[at + 5 + position] += int(digit)
    return bytes(changed)


def of_heic(heic: bytes, number: int) -> bytes:
    """Changes the parameters of the first picture. They grow, so the box `meta` moves behind the data."""
    meta = heic.index(b"meta") - 4
    box = bytearray(heic[meta : meta + int.from_bytes(heic[meta : meta + 4], "big")])
    at = box.index(b"hvcC") + 27
    # Each kind of parameters has its type, a count of one, and a length.
    while box[at] & 0x3F != PPS:
        at += 5 + int.from_bytes(box[at + 3 : at + 5], "big")
    length = int.from_bytes(box[at + 3 : at + 5], "big")
    pps = with_offsets(bytes(box[at + 5 : at + 5 + length]), OFFSETS[number])
    box[at + 3 : at + 5 + length] = struct.pack(">H", len(pps)) + pps
    for name in (b"meta", b"iprp", b"ipco", b"hvcC"):
        start = box.index(name) - 4
        struct.pack_into(">I", box, start, struct.unpack_from(">I", box, start)[0] + len(pps) - length)
    return heic[: meta + 4] + b"free" + heic[meta + 8 :] + box


def with_offsets(pps: bytes, offsets: tuple[int, int]) -> bytes:
    """Replaces pps_cb_qp_offset and pps_cr_qp_offset (H.265, 7.3.2.3.1)."""
    bits = "".join(f"{byte:08b}" for byte in pps.replace(b"\0\0\3", b"\0\0")).rstrip("0")

    def after_numbers(at: int, count: int) -> int:
        for _ in range(count):
            at += 2 * (bits.index("1", at) - at) + 1
        return at

    def signed(number: int) -> str:
        code = f"{2 * abs(number) + (number <= 0):b}"
        return "0" * (len(code) - 1) + code

    has_delta = after_numbers(after_numbers(16, 2) + 7, 3) + 2
    start = after_numbers(has_delta + 1, int(bits[has_delta]))
    bits = bits[:start] + "".join(map(signed, offsets)) + bits[after_numbers(start, 2) :]
    bits += "0" * (-len(bits) % 8)
    return re.sub(b"\0\0(?=[\0-\3])", b"\0\0\3", int(bits, 2).to_bytes(len(bits) // 8, "big"))
