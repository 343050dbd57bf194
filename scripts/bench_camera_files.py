"""Many different files from a few photos of real cameras, which are not part of the project."""

import struct
import sys
from pathlib import Path

SHARED = Path("../shared")
HEIC = [
    SHARED / "photos/heic/mobile/iphone_13_pro_max.HEIC",
    SHARED / "public-photos/immich/formats/heic/IMG_2682.heic",
    SHARED / "public-photos/photoprism/assets/examples/iphone_7.heic",
]
JPEG = [SHARED / "photos/large" / name for name in ("iptc-mess.jpg", "IMG_20180725_163423.jpg", "canon-dslr.jpg")]


def write_copies(photos: list[Path], folder: Path, count: int) -> None:
    """Each copy has its number in a comment or in an unused box."""
    folder.mkdir()
    for number in range(count):
        photo = photos[number % len(photos)]
        content = photo.read_bytes()
        if photo.suffix == ".jpg":
            after_first_segment = 4 + int.from_bytes(content[4:6], "big")
            comment = struct.pack(">HH8s", 0xFFFE, 10, b"%8d" % number)
            content = content[:after_first_segment] + comment + content[after_first_segment:]
        else:
            content += struct.pack(">I4sI", 12, b"free", number)
        (folder / f"{number}{photo.suffix.lower()}").write_bytes(content)


if __name__ == "__main__":
    kind, target, copies = sys.argv[1:]
    write_copies({"heic": HEIC, "jpeg": JPEG}[kind], Path(target), int(copies))
