"""Writes small archives and databases that describe far more than they contain into the current folder."""

import gzip
import os
import sqlite3
import struct
import tarfile
import zipfile
from pathlib import Path

# gzip reads joined members as one stream.
MEGABYTE = gzip.compress(bytes(1 << 20))


def tgz(name: str, inner: str, kind: bytes, megabytes: int) -> None:
    header = tarfile.TarInfo(inner)
    header.type, header.size = kind, megabytes << 20
    Path(f"takeout-{name}.tgz").write_bytes(gzip.compress(header.tobuf()) + MEGABYTE * megabytes)


tgz("large", "a.jpg", tarfile.REGTYPE, 4000)
tgz("header", "a.jpg", tarfile.GNUTYPE_LONGNAME, 4000)
tgz("name", "a" * 5000, tarfile.REGTYPE, 0)
tgz("deep", "x/" * 500 + "a.jpg", tarfile.REGTYPE, 0)

for name, claimed in [("large", 100_000_000), ("lying", 10)]:
    path = Path(f"takeout-{name}.zip")
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("a.jpg", bytes(1_234_567))
    path.write_bytes(path.read_bytes().replace(struct.pack("<I", 1_234_567), struct.pack("<I", claimed)))

NUMBERS = "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
IMAGES = {
    "view": f"CREATE VIEW Images AS {NUMBERS} SELECT i id, 1 album, 'a' name FROM n",
    "join": f"CREATE TABLE Images AS {NUMBERS} SELECT 1 id, 1 album, 'a' name FROM n LIMIT 500",
    "value": """CREATE TABLE Images AS SELECT 1 id, 1 album;
        ALTER TABLE Images ADD name AS (hex(zeroblob(400000000 + id)))""",
}
for name, images in IMAGES.items():
    os.mkdir(name)
    sqlite3.connect(f"{name}/digikam4.db").executescript(f"""
        CREATE TABLE Albums AS {NUMBERS} SELECT 1 id, 1 albumRoot, '/' relativePath FROM n LIMIT 500;
        CREATE TABLE ImageInformation AS SELECT 1 imageid, 1 rating, '' creationDate FROM Albums;
        CREATE TABLE ImagePositions AS SELECT 1 imageid, 1 latitudeNumber, 1 longitudeNumber FROM Albums;
        {images}
    """)
