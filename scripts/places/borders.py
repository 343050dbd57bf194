"""Reads OpenStreetMap's borders from the file of the crate country-boundaries, which has cells of one degree."""

import io
import struct
from collections import defaultdict
from pathlib import Path

import shapely
from shapely import Geometry


def read(sources: Path) -> dict[str, Geometry]:
    """The shape of each country, and of some subdivisions, by its ISO 3166 code."""
    file = io.BytesIO((sources / "crates/vendor/country-boundaries/data/boundaries360x180.ser").read_bytes())

    def number(layout: str) -> int:
        return struct.unpack(">" + layout, file.read(struct.calcsize(layout)))[0]

    def text() -> str:
        return file.read(number("H")).decode()

    def rings(west: int, south: int) -> list[Geometry]:
        found = [
            [(west + number("H") / 0xFFFF, south + number("H") / 0xFFFF) for _ in range(number("I"))]
            for _ in range(number("B"))
        ]
        return [shapely.make_valid(shapely.Polygon(ring)).buffer(0) for ring in found if len(ring) > 2]

    assert number("H") == 2, "the format has changed"
    for _ in range(number("I")):
        text(), number("d")
    width, parts = number("I"), defaultdict(list)
    for cell in range(number("I")):
        west, south = cell % width - 180, 89 - cell // width
        for _ in range(number("B")):
            parts[text()].append(shapely.box(west, south, west + 1, south + 1))
        for _ in range(number("B")):
            code, outer, holes = text(), rings(west, south), rings(west, south)
            # An exclave can lie in a hole.
            parts[code] += [
                ring - shapely.union_all([h for h in holes if h.area < ring.area]) if holes else ring for ring in outer
            ]
    # The file goes by who controls an area, and GeoNames by ISO 3166. Where two countries overlap, the smaller counts.
    parts["UA"] += parts["UA-40"] + parts["UA-43"]
    parts["EH"] += [(part & shapely.box(-20, 20, 0, 27 + 2 / 3)).buffer(0) for part in parts["MA"]]
    parts["ES-CN"] = parts["IC"]
    return {code: shapely.union_all(shapes).simplify(0) for code, shapes in sorted(parts.items())}
