"""Makes up the library of another program in the current folder, from the photos 0.jpg to 3.jpg in a folder.

Usage: other-libraries.py takeout|digikam|apple PHOTOS, or immich PHOTOS ADDRESS to answer like that server.
The tables have only the columns that Kinfolio reads.
"""

import base64
import hashlib
import io
import json
import sqlite3
import sys
import tarfile
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

PHOTOS = [(Path(sys.argv[2]) / f"{n}.jpg").read_bytes() for n in range(4)]


def write(path: str, content: bytes) -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_bytes(content)


def takeout() -> None:
    def about(title: str, **more: object) -> bytes:
        return json.dumps({"title": title, "photoTakenTime": {"timestamp": "1563105600"}, **more}).encode()

    album, year = "Takeout/Google Photos/Crete/", "Takeout/Google Photos/Photos from 2019/"
    first = {
        f"{album}Hafen ü.jpg": PHOTOS[0],
        f"{year}b.jpg.json": about("b.jpg", people=[{"name": "Anna"}]),
        f"{year}c.jpg.json": about("c.jpg", description="late"),
        "Takeout/../../../escaped.jpg": PHOTOS[3],
    }
    for number, files in [(1, first), (2, {f"{year}c.jpg": PHOTOS[2]})]:
        with zipfile.ZipFile(f"takeout-20240101T000000Z-00{number}.zip", "w", zipfile.ZIP_DEFLATED) as archive:
            for name, content in files.items():
                archive.writestr(name, content)
    third = {
        f"{album}metadata.json": json.dumps({"title": "Crete"}).encode(),
        f"{album}Hafen ü.jpg.json": about("Hafen ü.jpg", description="The harbour"),
        f"{year}b.jpg": PHOTOS[1],
    }
    with tarfile.open("takeout-20240101T000000Z-003.tgz", "w:gz") as archive:
        for name, content in third.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))


def digikam() -> None:
    write("../Pictures/2019/a.jpg", PHOTOS[0])
    write("../Pictures/2019/b.jpg", PHOTOS[1])
    sqlite3.connect("digikam4.db").executescript("""
        CREATE TABLE AlbumRoots (id, identifier, specificPath);
        INSERT INTO AlbumRoots VALUES (1, 'volumeid:?uuid=1234', '/Pictures'), (2, 'volumeid:?uuid=5678', '/Pictures');
        CREATE TABLE Albums (id, albumRoot, relativePath);
        INSERT INTO Albums VALUES (1, 1, '/2019'), (2, 2, '/2019');
        CREATE TABLE Images (id, album, name);
        INSERT INTO Images VALUES (1, 1, 'a.jpg'), (2, 1, 'b.jpg'), (3, 2, 'a.jpg'), (4, NULL, 'deleted.jpg'),
            (5, 2, 'c.jpg');
        CREATE TABLE ImageInformation (imageid, rating, creationDate);
        INSERT INTO ImageInformation VALUES (1, 4, '1999-05-01T10:00:00.000'), (2, -1, NULL);
        CREATE TABLE ImagePositions (imageid, latitudeNumber, longitudeNumber);
        INSERT INTO ImagePositions VALUES (1, 35.51, 24.02);
        CREATE TABLE ImageComments (imageid, type, language, comment);
        INSERT INTO ImageComments VALUES (1, 1, 'x-default', 'The harbour'), (1, 3, 'x-default', 'A title');
        CREATE TABLE Tags (id, pid, name);
        INSERT INTO Tags VALUES (1, 0, '_Digikam_Internal_Tags_'), (2, 1, 'Color Label None'), (3, 0, 'Places'),
            (4, 3, 'Crete'), (5, 0, 'People'), (6, 5, 'Anna'), (7, 5, 'Unknown');
        CREATE TABLE TagProperties (tagid, property);
        INSERT INTO TagProperties VALUES (6, 'person'), (7, 'person'), (7, 'unknownPerson');
        CREATE TABLE ImageTags (imageid, tagid);
        INSERT INTO ImageTags VALUES (1, 4), (1, 6), (2, 2), (2, 7);
    """)


def apple() -> None:
    library = "Photos Library.photoslibrary"
    kept, trashed, remote = (f"{letter * 8}-0000-4000-8000-000000000000" for letter in "ABC")
    write(f"{library}/originals/A/{kept}.jpeg", PHOTOS[0])
    write(f"{library}/originals/B/{trashed}.jpeg", PHOTOS[1])
    write(f"{library}/resources/renders/A/{kept}_1_201_a.jpeg", PHOTOS[2])
    write(f"{library}/resources/renders/A/{kept}.plist", b"<plist/>")
    write(f"{library}/resources/derivatives/A/{kept}_1_105_c.jpeg", PHOTOS[3])
    write(f"{library}/database/Photos.sqlite", b"")
    sqlite3.connect(f"{library}/database/Photos.sqlite").executescript(f"""
        CREATE TABLE ZASSET (Z_PK, ZDIRECTORY, ZFILENAME, ZFAVORITE, ZTRASHEDSTATE, ZHIDDEN, ZDATECREATED TIMESTAMP,
            ZLATITUDE, ZLONGITUDE);
        INSERT INTO ZASSET VALUES (1, 'A', '{kept}.jpeg', 1, 0, 0, 584838000, -180.0, -180.0),
            (2, 'B', '{trashed}.jpeg', 0, 1, 0, 0, -180.0, -180.0), (3, 'C', '{remote}.jpeg', 0, 0, 0, 0, NULL, NULL),
            (4, '/Volumes/Disk', 'outside.jpg', 0, 0, 0, 0, NULL, NULL),
            (5, '100/ALBUM', 'shared.jpg', 0, 0, 0, 0, NULL, NULL);
        ALTER TABLE ZASSET ADD ZRATING DEFAULT 0;
        UPDATE ZASSET SET ZRATING = 4 WHERE Z_PK = 1;
        CREATE TABLE ZADDITIONALASSETATTRIBUTES (Z_PK, ZASSET, ZORIGINALFILENAME, ZTIMEZONEOFFSET, ZTITLE,
            ZASSETDESCRIPTION);
        INSERT INTO ZADDITIONALASSETATTRIBUTES VALUES (11, 1, 'IMG_1.JPG', 10800, 'A title', 21),
            (12, 2, 'IMG_2.JPG', NULL, NULL, NULL), (13, 3, 'IMG_3.JPG', NULL, NULL, NULL);
        CREATE TABLE ZINTERNALRESOURCE (ZASSET, ZDATASTORESUBTYPE, ZVERSION);
        INSERT INTO ZINTERNALRESOURCE VALUES (1, 18, 0), (2, 18, 0), (3, 17, 0);
        CREATE TABLE ZASSETDESCRIPTION (Z_PK, ZLONGDESCRIPTION);
        INSERT INTO ZASSETDESCRIPTION VALUES (21, 'The harbour');
        CREATE TABLE ZGENERICALBUM (Z_PK, ZKIND, ZTITLE, ZTRASHEDSTATE);
        INSERT INTO ZGENERICALBUM VALUES (1, 2, 'Crete', 0), (2, 1506, 'An import', 0), (3, 2, 'Deleted', 1);
        CREATE TABLE Z_28ASSETS (Z_28ALBUMS, Z_3ASSETS, Z_FOK_3ASSETS);
        INSERT INTO Z_28ASSETS VALUES (1, 1, 2048), (2, 1, 2048), (3, 1, 2048);
        CREATE TABLE Z_27KEYASSETS (Z_27ALBUMSBEINGKEYASSETS, Z_3KEYASSETS);
        CREATE TABLE ZKEYWORD (Z_PK, ZTITLE);
        INSERT INTO ZKEYWORD VALUES (1, 'Sea');
        CREATE TABLE Z_1KEYWORDS (Z_1ASSETATTRIBUTES, Z_41KEYWORDS);
        INSERT INTO Z_1KEYWORDS VALUES (11, 1);
        CREATE TABLE ZPERSON (Z_PK, ZFULLNAME);
        INSERT INTO ZPERSON VALUES (1, 'Anna'), (2, '');
        CREATE TABLE ZDETECTEDFACE (ZASSETFORFACE, ZPERSONFORFACE);
        INSERT INTO ZDETECTEDFACE VALUES (1, 1), (1, 2), (NULL, 1);
    """)


ASSETS = [
    {
        "id": "0",
        "isFavorite": True,
        "people": [{"name": "Anna"}, {"name": ""}],
        "fileCreatedAt": "2019-07-14T23:00:00.000Z",
        "localDateTime": "2019-07-15T02:00:00.000Z",
        "exifInfo": {"description": "The harbour", "timeZone": "Europe/Athens"},
    },
    {"id": "1"},
    {"id": "2", "visibility": "archive"},
    {"id": "3", "ownerId": "partner"},
    {"id": "lost"},
]
for asset, photo in zip(ASSETS, PHOTOS, strict=False):
    asset["checksum"] = base64.b64encode(hashlib.sha1(photo, usedforsecurity=False).digest()).decode()
ANSWERS = {
    "server/ping": {"res": "pong"},
    "users/me": {"id": "me"},
    "assets/statistics": {"total": 4},
    "albums": [{"id": "a", "albumName": "Crete"}],
    "albums?shared=true": [],
    "tags": [{"id": "t", "value": "Places/Crete"}, {"id": "u", "value": "Places"}],
    "stacks": [{"id": "s", "primaryAssetId": "0", "assets": [{"id": "0"}, {"id": "1"}]}],
}


class Immich(BaseHTTPRequestHandler):
    def answer(self, body: object) -> None:
        content = body if isinstance(body, bytes) else json.dumps(body).encode()
        key = self.headers["x-api-key"]
        is_forbidden = key == "few permissions" and self.path.endswith("stacks")
        self.send_response(401 if key == "wrong" else 403 if is_forbidden else 404 if body is None else 200)
        self.send_header("content-length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def do_GET(self) -> None:
        originals = {f"assets/{n}/original": photo for n, photo in enumerate(PHOTOS)}
        if self.headers["x-api-key"] == "behind a proxy":
            originals["assets/1/original"] = b"<html>Please sign in</html>"
        self.answer({**ANSWERS, **originals}.get(self.path.removeprefix("/api/")))

    def do_POST(self) -> None:
        """Searches, with three assets on each page. Those with equal times change places after the first page."""
        asked = json.loads(self.rfile.read(int(self.headers["content-length"])))
        usual = {"ownerId": "me", "visibility": "timeline", "fileCreatedAt": "2018-01-01T00:00:00.000Z"}
        found = [{**usual, "originalFileName": f"{one['id']}.jpg", **one} for one in ASSETS]
        found = found[:1] if "albumIds" in asked or "tagIds" in asked else found
        # Servers before version 1.133 do not know this filter, and leave out the archive.
        visibility = "timeline" if self.headers["x-api-key"] == "old" else asked["visibility"]
        found = [one for one in found if one["visibility"] == visibility]
        found = [one for one in found if str(one["fileCreatedAt"]) <= asked.get("takenBefore", "9")]
        found = found[1:] if self.headers["x-api-key"] == "forgetful" else found
        found = found[::-1] if asked["page"] > 1 else found
        found = sorted(found, key=lambda one: str(one["fileCreatedAt"]), reverse=True)[3 * (asked["page"] - 1) :]
        self.answer({"assets": {"items": found[:3], "nextPage": str(asked["page"] + 1) if found[3:] else None}})

    def log_message(self, *_: object) -> None:
        pass


def immich() -> None:
    host, port = sys.argv[3].split(":")
    ThreadingHTTPServer((host, int(port)), Immich).serve_forever()


{"takeout": takeout, "digikam": digikam, "apple": apple, "immich": immich}[sys.argv[1]]()
