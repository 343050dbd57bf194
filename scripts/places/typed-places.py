#!/usr/bin/env python3
"""Tries the table of typed places with a `kinfolio` program of any version, and prints the results by kind of place.

Usage: scripts/places/typed-places.py PROGRAM
"""

import csv
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from pathlib import Path

TABLE = Path(__file__).resolve().parents[2] / "src-tauri/crates/state/search/src/index/tests/typed-places.tsv"
SIDECAR = """<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description xmlns:exif="http://ns.adobe.com/exif/1.0/" exif:GPSLatitude="{}" exif:GPSLongitude="{}"/>
</rdf:RDF></x:xmpmeta>"""
PIXEL = b"GIF89a\1\0\1\0\x80\0\0\0\0\0\xff\xff\xff,\0\0\0\0\1\0\1\0\0\2\2D\1\0;"


def coordinate(text: str, signs: str) -> str:
    degrees, part = divmod(abs(float(text)), 1)
    return f"{degrees:.0f},{part * 60:.5f}{signs[text.startswith('-')]}"


def main(program: str, work: Path) -> None:
    env = {**os.environ, "KINFOLIO_DATA": str(work / "library"), "XDG_STATE_HOME": str(work / "state")}

    def run(*words: str) -> dict:
        return json.loads(subprocess.run([program, "--json", *words], env=env, capture_output=True).stdout or "{}")

    rows = {str(line): row for line, row in enumerate(csv.DictReader(TABLE.open(), delimiter="\t"), 2)}
    (work / "in").mkdir()
    for line, row in rows.items():
        (work / f"in/{line}.gif").write_bytes(PIXEL + line.encode())
        (work / f"in/{line}.xmp").write_text(SIDECAR.format(coordinate(row["lat"], "NS"), coordinate(row["lon"], "EW")))
    run("init", "--name", "Test", "--device", "Test")
    run("import", str(work / "in"))
    assert run("search", "has:gps")["total"] == len(rows)
    counts = defaultdict(Counter)
    for line, row in rows.items():
        found = {Path(photo["name"]).stem for photo in run("search", row["typed"]).get("photos", [])}
        wrong = found - {line, *(row.get("also") or "").split()}
        for kind in row["kind"], "all":
            counts[kind].update(typed=1, found=int(line in found), wrong=int(bool(wrong)))
        if wrong or line not in found:
            print(row["typed"], "" if line in found else "(missed)", {one: rows[one]["spot"] for one in sorted(wrong)})
    for kind, count in counts.items():
        print(f"{kind}: {count['found']} of {count['typed']} find their photo, {count['wrong']} find a wrong one")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        main(sys.argv[1], Path(folder))
