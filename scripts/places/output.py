"""Writes the file. `places/data.rs` describes its format."""

import math
import struct
import zlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

import numpy
import shapely
from shapely import Geometry

from model import Area

AREA_BLOCKS, AREAS_PER_BLOCK = 256, 64
UNITS_PER_DEGREE = 10_000
# Large shapes from Natural Earth are no more exact than this many units, and round numbers take less space.
COARSE_UNITS = {"region": 10, "province": 10, "sea": 100, "landscape": 10}
# Capitals count as if they had more people. The population of a part is often that of the whole town.
IMPORTANCE = {"PPLC": 4, "PPLA": 1.5, "PPLX": 0.05}


def block_at(lat: float, lon: float) -> int:
    return AREA_BLOCKS + (math.floor(lat) + 90) * 360 + (math.floor(lon) + 180) % 360


def cut(shape: Geometry) -> Iterator[tuple[int, int, Geometry]]:
    """The parts of a shape in each cell, with the cell's southern and western edge."""
    shape = shapely.MultiPolygon([part for part in shapely.get_parts(shape) if part.area > 1e-9])
    if shape.is_empty:
        return
    west, south = map(math.floor, shape.bounds[:2])
    east, north = map(math.ceil, shape.bounds[2:])
    if shape.area >= (east - west) * (north - south) - 1e-9:
        yield from ((lat, lon, shapely.Polygon()) for lat in range(south, north) for lon in range(west, east))
    elif east - west == north - south == 1:
        yield south, west, shape
    else:
        x, y = (west + east) // 2, (south + north) // 2
        across = [(west, south, x, north), (x, south, east, north)]
        for half in across if east - west > north - south else [(west, south, east, y), (west, y, east, north)]:
            yield from cut(shape & shapely.box(*half))


def rings(shape: Geometry, south: int, west: int, step: int) -> Iterator[str]:
    for ring in shapely.get_rings(shapely.get_parts(shape)):
        points = numpy.rint((shapely.get_coordinates(ring)[:-1] - [west, south]) * UNITS_PER_DEGREE / step) * step
        yield " ".join(map(str, numpy.diff(points.astype(int), axis=0, prepend=0).ravel().tolist()))


def line(area: Area, ids: dict[Area, int]) -> str:
    centre = [""] * 4
    if area.radius_km:
        importance = area.people * IMPORTANCE.get(area.feature, 1)
        importance = float(f"{min(importance, 20_000) if area.feature == 'PPLX' else importance:.2g}")
        centre = [f"{area.lat:.3f}", f"{area.lon:.3f}", f"{area.radius_km:.1f}", f"{importance:.0f}"]
    german = area.german if area.german != area.names[0] else ""
    parents = [str(ids.get(parent, "")) for parent in (area.country, area.region)]
    names = ["|".join(area.names), "|".join(area.former)]
    rare = [str(ids.get(area.part_of, "")), area.name_alone]
    return "\t".join([area.kind, *parents, area.code, german, *centre, *names, *(rare if any(rare) else [])])


def numbers(values: list[int]) -> bytes:
    return struct.pack(f"<{len(values) + 1}I", len(values), *values)


def write(path: Path, areas: list[Area], towns: list[Area], name_sets: list[set[str]]) -> None:
    assert len(areas) <= AREA_BLOCKS * AREAS_PER_BLOCK
    members = defaultdict(list)
    for number, area in enumerate(areas):
        members[number // AREAS_PER_BLOCK].append(area)
    for town in sorted(towns, key=lambda town: town.lat):
        members[block_at(town.lat, town.lon)].append(town)
    ids = {area: block << 16 | at for block, some in members.items() for at, area in enumerate(some)}
    lines = defaultdict(list, {block: [line(area, ids) for area in some] for block, some in members.items()})
    for area in sorted((area for area in ids if area.shape), key=lambda area: area.shape.area):
        for south, west, part in cut(shapely.make_valid(area.shape).buffer(0) & shapely.box(-180, -90, 180, 90)):
            outline = rings(part, south, west, COARSE_UNITS.get(area.kind, 1))
            lines[block_at(south, west)].append("\t".join(["shape", str(ids[area]), *outline]))
    blocks, starts, known = bytearray(), [], {}
    for block in range(AREA_BLOCKS + 180 * 360):
        text = "\n".join(lines[block])
        if text not in known:
            known[text] = len(blocks)
            blocks += zlib.compress(text.encode(), 9, wbits=-15)
        starts.append(known[text])
    hashes = [sorted({zlib.crc32(name.encode()) for name in names}) for names in name_sets]
    body = b"".join(map(numbers, [starts, *hashes])) + blocks
    path.write_bytes(struct.pack("<I", zlib.crc32(body)) + body)
