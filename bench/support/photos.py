"""Many different files to import: copies of a few photos of real cameras, and tiny generated ones."""

import struct
from datetime import datetime, timedelta
from pathlib import Path

from bench.support import quantisation
from bench.support.folders import files_below
from bench.support.results import NotMeasured
from bench.support.settings import SHARED

HEIC = [
    SHARED / "photos/heic/mobile/iphone_13_pro_max.HEIC",
    SHARED / "public-photos/immich/formats/heic/IMG_2682.heic",
    SHARED / "public-photos/photoprism/assets/examples/iphone_7.heic",
]
# A photo that is nearly black does not fit here, because its variants have equal previews.
JPEG = [SHARED / "photos/large" / name for name in ("iptc-mess.jpg", "IMG_20180725_163423.jpg")]


def need_camera_files() -> None:
    if not (SHARED / "photos").is_dir():
        raise NotMeasured(f"it needs the photos in {SHARED}")


def photos_below(folder: Path) -> list[Path]:
    return [path for path in files_below(folder) if path.suffix.lower() in {".jpg", ".jpeg", ".heic"}]


def write_copies(photos: list[Path], folder: Path, count: int) -> None:
    """Each copy has another picture, because an import takes over the previews of one that it knows."""
    folder.mkdir()
    for number in range(count):
        photo = photos[number % len(photos)]
        vary = quantisation.of_jpeg if photo.suffix == ".jpg" else quantisation.of_heic
        (folder / f"{number}{photo.suffix.lower()}").write_bytes(vary(photo.read_bytes(), number // len(photos)))


def write_tiny_jpegs(folder: Path, count: int) -> None:
    for number in range(count):
        subfolder = folder / str(number // 1000)
        subfolder.mkdir(parents=True, exist_ok=True)
        (subfolder / f"IMG_{number}.jpg").write_bytes(tiny_jpeg(number))


def tiny_jpeg(number: int) -> bytes:
    """A grey picture of 8 by 8 pixels, with about as much EXIF text as a camera writes."""
    taken = datetime(2005, 1, 1) + timedelta(seconds=number * 2999)
    filler = f"{number} ".ljust(250, "x")
    fields = {
        0x10F: "Acme",  # Make
        0x110: f"Model{number % 7}",  # Model
        0x131: filler,  # Software
        0x132: f"{taken:%Y:%m:%d %H:%M:%S}",  # DateTime
        0x13B: filler,  # Artist
        0x8298: filler,  # Copyright
    }
    segments = [
        jpeg_segment(0xE1, exif(fields)),
        jpeg_segment(0xDB, bytes([0] + [8] * 64)),  # Quantisation table
        jpeg_segment(0xC0, bytes([8, 0, 8, 0, 8, 1, 1, 0x11, 0])),  # Frame
        jpeg_segment(0xC4, bytes([0x00, 1] + [0] * 16)),  # Huffman table for DC
        jpeg_segment(0xC4, bytes([0x10, 1] + [0] * 16)),  # Huffman table for AC
        jpeg_segment(0xDA, bytes([1, 1, 0, 0, 63, 0])) + b"\x3f",  # Scan, and its only block
    ]
    return b"\xff\xd8" + b"".join(segments) + b"\xff\xd9"


def exif(fields: dict[int, str]) -> bytes:
    """One directory of texts, each of which has at least four characters."""
    ascii_type = 2
    texts_offset = 14 + 12 * len(fields)
    entries = b""
    texts = b""
    for tag, text in fields.items():
        entries += struct.pack(">HHII", tag, ascii_type, len(text) + 1, texts_offset + len(texts))
        texts += text.encode() + b"\0"
    return b"Exif\0\0MM\0*" + struct.pack(">IH", 8, len(fields)) + entries + bytes(4) + texts


def jpeg_segment(marker: int, content: bytes) -> bytes:
    return struct.pack(">BBH", 0xFF, marker, len(content) + 2) + content
