#!/usr/bin/env python3
"""Writes tests/it/library/streets/sample.pmtiles: made-up streets where Florence is, in the layers of Protomaps.

Needs the packages pmtiles and mapbox-vector-tile, so that Kinfolio's reader is tested against another writer.
"""

import gzip
from pathlib import Path

import mapbox_vector_tile
from pmtiles.tile import Compression, TileType, zxy_to_tileid
from pmtiles.writer import write


def tile() -> bytes:
    def feature(shape: str, **properties: str) -> dict[str, object]:
        return {"geometry": shape, "properties": properties}

    roads = []
    for n, at in enumerate(range(256, 4096, 512)):
        kind = "major_road" if n % 4 == 0 else "minor_road"
        roads.append(feature(f"LINESTRING(0 {at}, 4096 {at})", kind=kind, name=f"Street {n + 1}"))
        roads.append(feature(f"LINESTRING({at} 0, {at} 4096)", kind=kind, name=f"Avenue {n + 1}"))
    square = "POLYGON(({0} {1}, {2} {1}, {2} {3}, {0} {3}, {0} {1}))".format
    layers = {
        "earth": [feature(square(0, 0, 4096, 4096))],
        "water": [feature(square(0, 1400, 4096, 1650), kind="river")],
        "landuse": [feature(square(800, 2850, 1750, 3800), kind="park")],
        "buildings": [feature(square(x, 1850, x + 350, 2200)) for x in range(340, 3900, 512)],
        "roads": roads,
    }
    encoded = mapbox_vector_tile.encode([{"name": name, "features": of} for name, of in layers.items()])
    return gzip.compress(encoded, mtime=0)


def main() -> None:
    tiles = [(14, x, y) for x in range(8700, 8709) for y in range(5968, 5977)]
    ids = {zxy_to_tileid(z - up, x >> up, y >> up) for z, x, y in tiles for up in range(5)}
    with write(Path(__file__).parents[2] / "tests/it/library/streets/sample.pmtiles") as writer:
        for tile_id in sorted(ids):
            writer.write_tile(tile_id, tile())
        bounds = {"min_lon_e7": 111_620_000, "min_lat_e7": 436_920_000}
        bounds |= {"max_lon_e7": 113_590_000, "max_lat_e7": 438_340_000}
        writer.finalize({"tile_type": TileType.MVT, "tile_compression": Compression.GZIP, **bounds}, {})


if __name__ == "__main__":
    main()
