"""Writes the first inputs of each fuzz target into FOLDER/TARGET: fuzz-seeds.py FOLDER. Needs ffmpeg and exiftool."""

import gzip
import io
import json
import re
import struct
import subprocess
import sys
import tarfile
import tempfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

TAGS = [
    *"-Make=Acme -Model=One -ISO=200 -FNumber=2.8 -ExposureTime=1/60 -Orientation#=6 -UserComment=Lake".split(),
    *"-GPSLatitude=48.1 -GPSLatitudeRef=N -GPSLongitude=11.5 -GPSLongitudeRef=E -GPSAltitude=500".split(),
    *"-GPSDateStamp=2020:07:01 -GPSTimeStamp=10:00:00 -OffsetTimeOriginal=+02:00 -SubSecTimeOriginal=25".split(),
    *"-Subject=Lake -HierarchicalSubject=Places|Lake -Rating=4 -Description=Lake -IPTC:Keywords=Lake".split(),
    *"-AllDates=2020-07-01T12:00:00 -Keys:CreationDate=2020-07-01T12:00:00+02:00 -Keys:GPSCoordinates=48,11".split(),
    "-RegionInfo={RegionList=[{Name=First,Type=Face,Area={X=0.5,Y=0.5,W=0.2,H=0.2,Unit=normalized}}]}",
    "-RegionInfoMP={Regions=[{PersonDisplayName=First,Rectangle=0.1|, 0.1|, 0.2|, 0.2}]}",
]


def media(plain: str, tagged: str) -> dict[str, bytes]:
    """A small file for each ending, the second group with metadata."""
    with tempfile.TemporaryDirectory() as folder:
        names = [f"a.{ending}" for ending in f"{plain} {tagged}".split()]
        options = "-frames:v 1 -metadata creation_time=2020-07-01T10:00:00Z".split()
        outputs = [part for name in names for part in (*options, name)]
        ffmpeg = "ffmpeg -nostdin -loglevel error -f lavfi -i color=size=16x16".split()
        subprocess.run([*ffmpeg, *outputs], cwd=folder, check=True)
        exiftool = ["exiftool", "-q", "-q", "-overwrite_original", "-api", "compact=NoPadding", *TAGS]
        subprocess.run([*exiftool, *names[len(plain.split()) :], "a.xmp", "a.exif"], cwd=folder, check=True)
        return {path.suffix[1:]: path.read_bytes() for path in Path(folder).iterdir()}


def box(name: bytes, content: bytes) -> bytes:
    return struct.pack(">I", len(content) + 8) + name + content


def containers(made):
    yield from (content for ending, content in made.items() if ending not in ("xmp", "exif", "tif"))
    jpeg, exif = made["jpg"], made["exif"]
    yield jpeg + b"MotionPhoto_Data" + made["mp4"]
    yield b"FUJIFILMCCD-RAW ".ljust(84, b"\0") + struct.pack(">II", 92, len(jpeg)) + jpeg
    yield b"\0MRM" + struct.pack(">I4sI", len(exif) + 8, b"\0TTW", len(exif)) + exif
    heap = b"Acme\0One\0\0" + struct.pack("<HHIII", 1, 0x080A, 10, 0, 10)
    yield b"II\x1a\0\0\0HEAPCCDR".ljust(26, b"\0") + heap
    yield b"FOVb".ljust(68, b"\0") + b"SECd" + struct.pack("<IIII4sI", 1, 1, 40, 28, b"PROP", 68)
    canon = bytes.fromhex("85c0b687820f11e08111f4ce462b6a48") + box(b"CMT1", exif)
    yield box(b"ftyp", b"crx \0\0\0\1crx ") + box(b"moov", box(b"uuid", canon))


def tiff(made):
    yield from (made["tif"], made["exif"], b"IIRO" + made["tif"][4:], b"IIU\0" + made["tif"][4:])
    # A DNG with a further directory and a preview, as TIFF and as BigTIFF.
    fields = [(254, 1), (256, 16), (257, 16), (259, 7), (330, 8), (513, 8), (514, 4), (50706, 1)]
    for head, count, entry in [(b"II*\0\x08\0\0\0", "<H", "<HHII"), (b"II+\0\x08\0\0\0\x10" + bytes(7), "<Q", "<HHQQ")]:
        entries = b"".join(struct.pack(entry, tag, 4, 1, value) for tag, value in fields)
        yield head + struct.pack(count, len(fields)) + entries + bytes(8)


def xmp(made):
    yield from (made["xmp"], made["xmp"].decode().encode("utf-16"))


def takeout(_):
    place = {"latitude": 48.1, "longitude": 11.5, "altitude": 500}
    photo = {"title": "a.jpg", "description": "Lake", "photoTakenTime": {"timestamp": "1593597600"}, "favorited": True}
    photo |= {"geoData": place, "geoDataExif": place, "people": [{"name": "First"}], "archived": True}
    ente = {"title": "a.jpg", "creationTime": "2020-07-01T12:00:00+02:00", "location": place}
    yield from (json.dumps(one).encode() for one in (photo, ente, {"albumData": {"title": "Lake", "access": ""}}))
    yield from (name.encode() for name in ("a-edited(1).jpg", "ü" * 50 + ".MP.jpg", "Photos from 2020"))
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr("Takeout/../a.jpg", "a")
        archive.writestr("Takeout/a.jpg.json", "{}", zipfile.ZIP_DEFLATED)
    yield packed.getvalue()
    for form in (tarfile.GNU_FORMAT, tarfile.PAX_FORMAT):
        # Not compressed, so that a changed byte changes one field.
        yield gzip.compress(tarfile.TarInfo("Takeout/" + "ü" * 60).tobuf(form), 0)


def queries(_):
    yield from re.findall(rb"`([^`\n]+)`", (ROOT / "docs/reference/search.md").read_bytes())


def released_logs():
    for path in sorted(ROOT.glob("tests/released/*/library.tar.gz")):
        with tarfile.open(path) as archive:
            yield from (archive.extractfile(one).read() for one in archive if re.search(r"ledger/.*\.log$", one.name))


def records(_):
    """The records and the edits in the ledgers of the releases. See chain/store/record.rs."""
    for log in released_logs():
        at = 20
        while at + 9 < len(log):
            length, kind = struct.unpack_from("<Ic", log, at)
            yield kind + log[at + 9 : at + 9 + length]
            at += 9 + length + 4
        for mark in re.finditer(b"KFL\x01", log):
            yield log[mark.start() :][: struct.unpack_from("<I", log, mark.start() - 4)[0]]


if __name__ == "__main__":
    files = media("avi mkv wmv flv mpg ts", "jpg png webp gif jp2 tif avif mp4 mov")
    for target in (containers, tiff, xmp, takeout, queries, records):
        into = Path(sys.argv[1], target.__name__)
        into.mkdir(parents=True, exist_ok=True)
        for number, seed in enumerate(target(files)):
            (into / f"seed-{number}").write_bytes(seed)
