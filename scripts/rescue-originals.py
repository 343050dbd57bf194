#!/usr/bin/env python3
"""Copies all originals out of a Kinfolio backup, without Kinfolio. Hidden photos and those in the trash are included.

Each file is named by its SHA-256, and gets the ending that fits its content. Nothing is overwritten, and the backup is
only read. An encrypted backup needs the recovery key and Python's package "cryptography".
"""

from __future__ import annotations

import argparse
import filecmp
import hashlib
import hmac
import os
import re
import struct
import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

CHUNK, HEADER, TAG = 1 << 20, 35, 16  # in bytes
GENERATIONS = range(1, 1_000_000)  # A photo that was deleted for good and added again has such a number in its name.

# What else an encrypted backup holds: ledger files, records in JSON, previews, probes, a marker and a voter's key.
NO_ORIGINAL = (rb'kinfolio[\x01-\x20]|\{.{0,400}"household": ?"[0-9a-f]{64}"|....\xff\xd8\xff'
               rb"|([a-z]{3,9}|Each device writes its own segments.\n|.{32})\Z")

TIFF, BRAND = rb"(II\*\0|MM\0\*)", rb"....ftyp(....){0,12}"
SENSOR = [(262, 32803), (262, 34892), (259, 32767), (259, 32770), (259, 32772), (259, 34713), (259, 65535)]
ENTRIES = (re.escape(struct.pack(order + "HHIH", tag, 3, 1, value)) for tag, value in SENSOR for order in "<>")
RAW = TIFF + b"(?=.*(" + b"|".join(ENTRIES) + b"))"  # a TIFF file with a tag and value that only a sensor's data has
ENDINGS = {  # The first pattern that fits counts.
    "jpg": rb"\xff\xd8\xff", "png": rb"\x89PNG", "gif": rb"GIF8[79]a", "webp": rb"RIFF....WEBP", "psd": rb"8BPS\0\x01",
    "psb": rb"8BPS\0\x02", "bmp": rb"BM.{13}\0\0\0", "jxl": rb"\xff\x0a|....JXL \r", "jp2": rb"....jP  \r",
    "j2c": rb"\xff\x4f\xff\x51", "raf": rb"FUJIFILMCCD", "orf": rb"IIR[OS]|MMOR", "rw2": rb"IIU\0", "mrw": rb"\0MRM",
    "x3f": rb"FOVb", "crw": rb"II....HEAPCCDR", "cr2": TIFF + rb"....CR", "iiq": TIFF + rb"....(IIII.waR|MMMMRaw)",
    "dng": TIFF + rb".*(\x12\xc6\x01\0\x04\0\0\0|\xc6\x12\0\x01\0\0\0\x04)", "nef": RAW + rb".*NIKON",
    "arw": RAW + rb".*SONY[ \0]", "pef": RAW + rb".*(PENTAX|RICOH)", "srw": RAW + rb".*SAMSUNG",
    "3fr": RAW + rb".*Hasselblad", "dcr": RAW + rb".*(?i:Kodak)", "raw": RAW, "tif": rb"II[*+]\0|MM\0[*+]",
    "cr3": BRAND + rb"crx ", "avif": BRAND + rb"avi[fs]", "heic": BRAND + rb"he(i[cxms]|v[cx])",
    "heif": BRAND + rb"m[is]f[123]", "m4a": rb"....ftypM4[AB]", "3gp": rb"....ftyp3g",
    "mov": rb"....(ftypqt|moov|mdat|wide|pnot)", "mp4": rb"....ftyp", "avi": rb"RIFF....AVI ",
    "webm": rb"\x1a\x45\xdf\xa3.{0,60}webm", "mkv": rb"\x1a\x45\xdf\xa3", "mpg": rb"\0\0\x01[\xba\xb3]",
    "wmv": rb"\x30\x26\xb2\x75", "flv": rb"FLV\x01", "dv": rb"[\0-\x1f]\x07\0.{77}[ -?]\x07\0", "ts": rb"(G.{187}){4}",
    "mts": rb"(....G.{187}){4}", "pdf": rb"%PDF-", "zip": rb"PK\x03\x04", "gz": rb"\x1f\x8b", "wav": rb"RIFF....WAVE",
    "mp3": rb"ID3|\xff[\xfb\xf3\xf2]", "ogg": rb"OggS", "flac": rb"fLaC", "xmp": rb"[^\0]{0,200}<x:xmpmeta",
    "aae": rb"<\?xml.{0,999}<key>adjustment", "svg": rb"[^\0]{0,400}<svg", "gpx": rb"[^\0]{0,400}<gpx",
    "xml": rb"<\?xml", "json": rb'\s*\{\s*"', "txt": rb"[^\0-\x08\x0e-\x1f]+\Z", "bin": rb"",
}


class Fault(Exception):
    """What is wrong with one file. The others are still copied."""


def hkdf(salt: bytes, secret: bytes, purpose: bytes, length: int) -> bytes:  # RFC 5869, for up to 64 bytes
    key = hmac.digest(salt, secret, "sha256")
    first = hmac.digest(key, purpose + b"\1", "sha256")
    return (first + hmac.digest(key, first + purpose + b"\2", "sha256"))[:length]


def secrets_in(typed: bytes) -> list[bytes]:
    """The secrets of a recovery key, the oldest first. Its text is bech32m (BIP 350)."""
    text = re.sub(rb"[^a-z0-9]", b"", typed.lower())  # This also reads UTF-16.
    digits = [b"qpzry9x8gf2tvdw0s3jn54khce6mua7l".find(letter) for letter in text.removeprefix(b"kinfoliokey1")]
    check, prefix = 1, b"kinfolio-key"
    for digit in [letter >> 5 for letter in prefix] + [0] + [letter & 31 for letter in prefix] + digits:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ digit & 31
        for bit, term in enumerate([0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3]):
            check ^= term * (top >> bit & 1)
    if check != 0x2BC830A3 or -1 in digits:
        sys.exit("This is no recovery key, or it has a typing mistake: compare it with the printed one.")
    bits = "".join(f"{digit:05b}" for digit in digits[:-6])  # a version byte, then the secrets
    return [int(bits[at : at + 256], 2).to_bytes(32, "big") for at in range(8, len(bits) - 255, 256)]


def chacha20(key: bytes, counter_and_nonce: bytes, data: bytes) -> bytes:
    try:
        from cryptography.hazmat.primitives.ciphers import Cipher, algorithms
    except ImportError:
        sys.exit("An encrypted backup needs one more package: run 'python3 -m pip install cryptography'.")
    return Cipher(algorithms.ChaCha20(key, counter_and_nonce), None).decryptor().update(data)


def xchacha20(key: bytes, nonce: bytes, data: bytes) -> bytes:
    """Decrypts without a tag. The subkey (HChaCha20) is a part of one block of ChaCha20, minus that block's input."""
    block = chacha20(key, nonce[:16], bytes(64))
    before, after = struct.unpack("<8I", b"expand 32-byte k" + nonce[:16]), struct.unpack("<4I32x4I", block)
    subkey = struct.pack("<8I", *((after[word] - before[word]) % 2**32 for word in range(8)))
    return chacha20(subkey, struct.pack("<Q", 1) + nonce[16:], data)


class Keys:
    def __init__(self, typed: bytes) -> None:
        roots = [hkdf(b"kinfolio recovery v1", secret, b"bucket", 32) for secret in secrets_in(typed)]
        salt = b"kinfolio bucket v1"
        self.names = hkdf(salt, roots[0], b"names", 64)
        self.by_id = {hkdf(salt, root, b"tell", 8): hkdf(salt, root, b"contents", 32) for root in roots}
        self.notices = [  # the stored names of the files that say that a secret was replaced
            hmac.digest(self.names, f"replaced-keys/{key_id.hex()}".encode(), "sha256").hex() for key_id in self.by_id
        ]
        self.generations = {0}  # Those that were found are tried first.

    def is_original(self, path: Path, sha256: str, generations: Iterable[int]) -> bool:
        """An encrypted original's name is derived from its hash, so this verifies it without the chunks' tags."""
        start = hmac.new(self.names, f"originals/{sha256[:2]}/{sha256[2:4]}/{sha256}".encode(), "sha256")
        stored_name = path.name
        for generation in generations:
            name = start.copy()
            name.update(b"-%d" % generation if generation else b"")
            if name.hexdigest() == stored_name:
                self.generations.add(generation)
                return True
        return False


def read(path: Path, keys: Keys | None) -> Iterator[bytes]:
    """The content of a file in chunks, decrypted if there are keys."""
    try:
        with path.open("rb") as file:
            if not keys:
                yield from iter(lambda: file.read(CHUNK), b"")
                return
            if len(header := file.read(HEADER)) < HEADER or header[8:16] not in keys.by_id:
                raise Fault("is damaged at its start, so it cannot be decrypted")
            for number, chunk in enumerate(iter(lambda: file.read(CHUNK + TAG), b"")):
                nonce = header[16:] + struct.pack(">I?", number, not file.peek(1))
                yield xchacha20(keys.by_id[header[8:16]], nonce, chunk[:-TAG])
    except OSError as error:
        raise Fault(f"cannot be read ({error.strerror})") from error


def fits(path: Path, keys: Keys) -> bool:
    with suppress(Fault):
        return next(read(path, keys), None) is not None
    return False


def rescue(path: Path, keys: Keys | None, output: Path, draft: Path) -> Path | None:
    """Copies an original, and returns where it is. Returns None for any other file."""
    digest, start, end = hashlib.sha256(), b"", b""
    with draft.open("wb") as file:
        for chunk in read(path, keys):
            file.write(chunk)
            digest.update(chunk)
            start, end = (start, chunk) if start else (chunk, b"")
    sha256 = digest.hexdigest()
    is_intact = keys.is_original(path, sha256, keys.generations) if keys else path.name.startswith(sha256)
    if keys and not is_intact:
        if re.match(NO_ORIGINAL, start, re.DOTALL):
            return None
        is_intact = keys.is_original(path, sha256, GENERATIONS)
    ending = next(ending for ending, pattern in ENDINGS.items() if re.match(pattern, start + end, re.DOTALL))
    target = (output if is_intact else output / "damaged") / f"{sha256}.{ending}"
    if not os.path.lexists(target):
        target.parent.mkdir(exist_ok=True)
        draft.rename(target)
    elif not (target.is_file() and filecmp.cmp(draft, target, shallow=False)):
        raise Fault(f"is left out, because another file is at {target}")
    if not is_intact:
        raise Fault(f"is damaged. What is left of it is in {target}")
    return target


def main(backup: Path, output: Path, key_file: Path | None) -> int:
    written = [output / "damaged", output, *output.resolve().parents]
    if backup.exists() and any(folder.exists() and folder.samefile(backup) for folder in written):
        sys.exit("The folder for the originals is inside the backup: choose one elsewhere.")
    faults: list[str] = []
    files = {
        Path(folder, name)
        for top in (backup / "originals", backup / "sealed") if top.is_dir()
        for folder, _, names in os.walk(top, onerror=lambda error: faults.append(f"A folder cannot be read: {error}."))
        for name in names if re.fullmatch(r"[0-9a-f]{64}(-\d+)?", name)
    }
    if not files and not faults:
        sys.exit(f"No originals were found in {backup}: name the folder that contains 'originals' or 'sealed'.")
    keys, sealed, rescued = None, {path for path in files if path.is_relative_to(backup / "sealed")}, set()
    if sealed:
        keys = Keys(key_file.read_bytes() if key_file else input("Type the recovery key in one line: ").encode())
        if not any(fits(path, keys) for path in sealed):
            sys.exit("This recovery key does not open this backup: use the newest key of the household that made it.")
        if any(path.name == keys.notices[-1] for path in sealed):
            faults.append("This recovery key was replaced: what was stored after that needs the new one.")
            files -= {path for path in sealed if not fits(path, keys)}
        files -= {path for path in sealed if path.name in keys.notices}
    output.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="unfinished-", dir=output) as drafts:
        for path in sorted(files):
            try:
                rescued.add(rescue(path, keys if path in sealed else None, output, Path(drafts, "file")))
            except Fault as fault:
                faults.append(f"{path} {fault}.")
    sys.stderr.writelines(f"{fault}\n" for fault in faults)
    print(f"Verified originals in {output}: {len(rescued - {None})}, including hidden ones and those in the trash.")
    return 3 if faults else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("backup", type=Path, help="the folder of the backup")
    parser.add_argument("output", type=Path, help="the folder for the originals")
    parser.add_argument("--key", type=Path, dest="key_file", help="a file with the recovery key, instead of typing it")
    try:
        sys.exit(main(**vars(parser.parse_args())))
    except EOFError:
        sys.exit("This backup is encrypted: type its recovery key, or name a file that has it with --key.")
    except (OSError, KeyboardInterrupt) as error:
        sys.exit(f"Stopped: {str(error) or 'interrupted'}. What was copied stays, and you can run this again.")
