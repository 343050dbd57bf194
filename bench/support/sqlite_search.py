"""Answers the questions of `search_bench ask` with SQLite: FTS5 and R*Tree, as Debian builds it.

An answer is the number of photos, and the hundred newest with their records. Facets are not counted here, and words
come by time rather than by relevance: both make it easier for SQLite.
"""

import json
import math
import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from bench.support.results import Row, expect
from bench.support.timing import quantile_high

PAGE = 100
EARTH_M = 6371008.8
LOADED_TOGETHER = 10_000
LARGE_CACHE = "PRAGMA cache_size=-262144;"

TABLES = """
CREATE TABLE photo(n INTEGER PRIMARY KEY, id BLOB, taken INTEGER, rating INTEGER, iso INTEGER, lat REAL, lon REAL);
CREATE TABLE record(n INTEGER PRIMARY KEY, record TEXT);
CREATE TABLE tag(path TEXT, taken INTEGER, id BLOB, n INTEGER, PRIMARY KEY(path, taken, id)) WITHOUT ROWID;
CREATE VIRTUAL TABLE place USING rtree(n, south, north, west, east);
CREATE VIRTUAL TABLE words USING fts5(name, caption, tags, albums, people, place, camera, lens,
    content='', prefix='1 2 3', tokenize="unicode61 remove_diacritics 2");
"""
INDEXES = """
CREATE INDEX photo_by_time ON photo(taken, id);
CREATE INDEX photo_by_rating ON photo(rating, taken, id);
CREATE INDEX photo_by_iso ON photo(iso, taken, id);
CREATE INDEX photo_by_gps ON photo(taken, id) WHERE lat IS NOT NULL;
"""
WORDS = "rowid, name, caption, tags, albums, people, place, camera, lens"
ADD_WORDS = f"INSERT INTO words({WORDS}) VALUES(?,?,?,?,?,?,?,?,?)"
REMOVE_WORDS = f"INSERT INTO words(words, {WORDS}) VALUES('delete',?,?,?,?,?,?,?,?,?)"


def create(path: Path, records: Path) -> Row:
    """Creates the database, and returns how fast that was and its size."""
    with closing(sqlite3.connect(path)) as database:
        database.executescript("PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL;" + LARGE_CACHE + TABLES)
        began = time.perf_counter()
        count = load(database, records)
        took = time.perf_counter() - began
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    return {"version": sqlite3.sqlite_version, "records_per_s": round(count / took), "bytes": path.stat().st_size}


def answer_some(path: Path, questions: Path, of_each_kind: int) -> tuple[dict[str, Row], list[Row]]:
    """Returns the times of each kind of question, and the answers that should equal Kinfolio's but do not."""
    times: dict[str, list[float]] = {}
    differences = []
    with closing(sqlite3.connect(path)) as database, questions.open(encoding="utf-8") as lines:
        database.execute(LARGE_CACHE)
        for asked in map(json.loads, lines):
            if asked["kind"] == "a word with a typo" or len(times.get(asked["kind"], [])) == of_each_kind:
                continue
            began = time.perf_counter()
            total, page = answer(database, asked["ask"])
            times.setdefault(asked["kind"], []).append((time.perf_counter() - began) * 1e3)
            found = {"total": total, "first": page[0] if page else None, "last": page[-1] if page else None}
            if asked["same"] and any(asked[name] != value for name, value in found.items()):
                differences.append({"question": asked} | found)
    return {kind: percentiles(ms) for kind, ms in times.items()}, differences


def tag_all_and_undo(path: Path, tag: str) -> tuple[float, float]:
    """Returns the seconds of both. Each is one durable transaction, whose rows are prepared beforehand."""
    with closing(sqlite3.connect(path)) as database:
        database.executescript("PRAGMA synchronous=FULL;" + LARGE_CACHE)
        plain = [(n, json.loads(record)) for n, record in database.execute("SELECT n, record FROM record")]
        tagged = [(n, one | {"tags": [*one["tags"], tag]}) for n, one in plain]

        def change(before: list[tuple[int, Row]], after: list[tuple[int, Row]], of_tags: str, expected: int) -> float:
            removed = [words_row(n, one) for n, one in before]
            added = [words_row(n, one) for n, one in after]
            records = [(json.dumps(one, ensure_ascii=False, separators=(",", ":")), n) for n, one in after]
            began = time.perf_counter()
            with database:
                database.executemany("UPDATE record SET record = ? WHERE n = ?", records)
                database.execute(of_tags, [tag])
                database.executemany(REMOVE_WORDS, removed)
                database.executemany(ADD_WORDS, added)
            (found,) = database.execute("SELECT count(*) FROM words(?)", [f"tags:{tag}"]).fetchone()
            expect("photos that SQLite finds", found, expected)
            return time.perf_counter() - began

        tag_s = change(plain, tagged, "INSERT INTO tag SELECT ?, taken, id, n FROM photo", len(plain))
        return tag_s, change(tagged, plain, "DELETE FROM tag WHERE path = ?", 0)


def words_row(n: int, one: Row) -> tuple[object, ...]:
    texts = (" . ".join(one[name]) for name in ("tags", "albums", "people", "place"))
    return (n, one["name"], one["caption"], *texts, one["camera"], one["lens"])


def percentiles(times: list[float]) -> Row:
    return {f"p{percent}_ms": quantile_high(times, percent / 100) for percent in (50, 95, 99)}


def above(tag: str) -> Iterator[str]:
    """A tag and everything above it."""
    parts = tag.split("/")
    return ("/".join(parts[: end + 1]) for end in range(len(parts)))


def load(database: sqlite3.Connection, path: Path) -> int:
    rows: dict[str, list[tuple[object, ...]]] = {"photo": [], "record": [], "tag": [], "place": [], "words": []}
    insert = {
        "photo": "INSERT INTO photo VALUES(?,?,?,?,?,?,?)",
        "record": "INSERT INTO record VALUES(?,?)",
        "tag": "INSERT OR IGNORE INTO tag VALUES(?,?,?,?)",
        "place": "INSERT INTO place VALUES(?,?,?,?,?)",
        "words": ADD_WORDS,
    }

    def flush() -> None:
        with database:
            for table, some in rows.items():
                database.executemany(insert[table], some)
                some.clear()

    n = 0
    for n, line in enumerate(open(path, encoding="utf-8"), 1):
        one = json.loads(line)
        photo = bytes.fromhex(one["id"])
        taken = one["taken"]
        lat, lon = one["position"] or (None, None)
        rows["photo"].append((n, photo, taken, one["rating"], one["iso"], lat, lon))
        rows["record"].append((n, line))
        rows["tag"].extend((path, taken, photo, n) for tag in one["tags"] for path in above(tag))
        if lat is not None:
            rows["place"].append((n, lat, lat, lon, lon))
        rows["words"].append(words_row(n, one))
        if n % LOADED_TOGETHER == 0:
            flush()
    flush()
    with database:
        database.executescript(INDEXES)
        database.execute("INSERT INTO words(words) VALUES('optimize')")
        database.execute("ANALYZE")
    return n


def around(lat: float, lon: float, metres: float) -> tuple[float, float, list[tuple[float, float]]]:
    """A rectangle around a circle: south, north, and one or two spans of longitude."""
    angle = metres / EARTH_M * (1 + 1e-9) + 1e-12
    south = lat - math.degrees(angle)
    north = lat + math.degrees(angle)
    widest = math.sin(angle) / math.cos(math.radians(lat))
    if south <= -90 or north >= 90 or widest >= 1:
        return south, north, [(-180, 180)]
    reach = math.degrees(math.asin(widest)) + 1e-9
    west = lon - reach
    east = lon + reach
    if west < -180:
        return south, north, [(west + 360, 180), (-180, east)]
    if east > 180:
        return south, north, [(west, 180), (-180, east - 360)]
    return south, north, [(west, east)]


HAVERSINE = f"""2 * {EARTH_M} * asin(sqrt(min(1.0,
    pow(sin((radians(p.lat) - radians(:lat)) / 2), 2)
    + cos(radians(:lat)) * cos(radians(p.lat)) * pow(sin(radians(p.lon - :lon) / 2), 2))))"""


def quoted(text: str) -> str:
    return '"' + text.replace('"', '""') + '"'


def hits(ask: Row) -> tuple[str, str, Row]:
    """What finds the photos: a FROM and WHERE over `p`, with its values."""
    source = "photo p"
    where = []
    values: Row = {}
    if "words" in ask:
        values["match"] = " ".join(map(quoted, ask["words"]))
    elif "phrase" in ask:
        values["match"] = quoted(ask["phrase"])
    elif "prefix" in ask:
        values["match"] = quoted(ask["prefix"]) + "*"
    elif "place" in ask:
        values["match"] = "place : " + quoted(ask["place"]) + "*"
    if "tag" in ask:
        # Its own index is in the order of time.
        source = "tag p"
        where.append("p.path = :tag")
        values["tag"] = ask["tag"]
    if "match" in values:
        where.append("p.n IN (SELECT rowid FROM words WHERE words MATCH :match)")
    if "taken" in ask:
        where.append("p.taken >= :from AND p.taken < :to")
        values["from"], values["to"] = ask["taken"]
    if "rating" in ask:
        where.append("p.rating >= :rating")
        values["rating"] = ask["rating"]
    if "iso" in ask:
        where.append("p.iso BETWEEN :low AND :high")
        values["low"], values["high"] = ask["iso"]
    if "gps" in ask:
        where.append("p.lat IS NOT NULL")
    if "not_tag" in ask:
        where.append("NOT EXISTS (SELECT 1 FROM tag t WHERE t.path = :not AND t.taken = p.taken AND t.id = p.id)")
        values["not"] = ask["not_tag"]
    if "any_tag" in ask:
        where.append("p.n IN (SELECT n FROM tag WHERE path IN (:one, :other))")
        values["one"], values["other"] = ask["any_tag"]
    if "box" in ask:
        south, west, north, east = ask["box"]
        where.append(
            "p.n IN (SELECT n FROM place WHERE north >= :south AND south <= :north AND east >= :west AND west <= :east)"
        )
        where.append("p.lat BETWEEN :south AND :north AND p.lon BETWEEN :west AND :east")
        values |= {"south": south, "west": west, "north": north, "east": east}
    if "near" in ask:
        lat, lon, metres = ask["near"]
        south, north, spans = around(lat, lon, metres)
        values |= {"lat": lat, "lon": lon, "metres": metres, "south": south, "north": north}
        parts = []
        for at, (west, east) in enumerate(spans):
            parts.append(
                f"SELECT n FROM place WHERE north >= :south AND south <= :north AND east >= :w{at} AND west <= :e{at}"
            )
            values |= {f"w{at}": west, f"e{at}": east}
        where.append(f"p.n IN ({' UNION ALL '.join(parts)})")
        where.append(f"{HAVERSINE} <= :metres")
    return source, " AND ".join(where) or "1", values


def answer(database: sqlite3.Connection, ask: Row) -> tuple[int, list[str]]:
    """How many there are, and the records of the first page with their ids."""
    source, where, values = hits(ask)
    page = where
    if "after" in ask:
        taken, photo = ask["after"]
        page = "(p.taken, p.id) < (:taken, :after)"
        values |= {"taken": taken, "after": bytes.fromhex(photo)}
    (total,) = database.execute(f"SELECT count(*) FROM {source} WHERE {where}", values).fetchone()
    found = database.execute(
        f"""SELECT h.id, r.record FROM (SELECT p.id, p.taken, p.n FROM {source} WHERE {page}
            ORDER BY p.taken DESC, p.id DESC LIMIT {PAGE}) h JOIN record r USING(n) ORDER BY h.taken DESC, h.id DESC""",
        values,
    ).fetchall()
    return total, [photo.hex() for photo, _ in found]
