"""Reads `visited.tsv`, the model-labelled table of much-visited places, and checks it against borders and towns."""

import sys

import shapely
import shapely.ops
from shapely import Geometry

import towns as town_rules
from model import Area, distance_km, key, keys, table, widened

# How far the town that a row names may be from the place. Parks and islands can be far from any town.
TOWN_KM = {"city": 0, "district": 30, "island": 300}
TOWN_KM_OTHERWISE = 150
SETTLEMENTS = ("city", "town", "district")
SHARE_IN_COUNTRIES = 0.5
# Towns within the outline of a city, which GeoNames does not tell from its districts.
ENCLAVES = ("Beverly Hills", "Burbank", "Culver City", "Inglewood", "San Fernando", "Santa Monica", "West Hollywood")


def shape_of(km: float, parts: str) -> Geometry:
    shapes = []
    for part in parts.split(";"):
        points = [tuple(map(float, point.split(",")))[::-1] for point in part.split()]
        if len(points) > 3 and points[0] == points[-1]:
            shape = shapely.make_valid(shapely.Polygon(points))
        else:
            shape = shapely.LineString(points) if points[1:] else shapely.Point(points[0])
        shapes.append(widened(shape, km))
    return shapely.union_all(shapes)


def km_outside(shape: Geometry, town: Area) -> float:
    nearest = shapely.ops.nearest_points(shape, shapely.Point(town.lon, town.lat))[0]
    return distance_km(town, nearest.y, nearest.x)


def read(countries: dict[str, Area], towns: list[Area]) -> list[Area]:
    """The places that are no towns of GeoNames. Those that are get the names and the outline."""
    named, points = town_rules.by_name(towns), town_rules.tree(towns)
    borders = shapely.STRtree([country.shape for country in countries.values()])
    areas, faults = [], []
    for kind, codes, text, near, km, parts in table("visited.tsv"):
        names, shape = text.split("|"), shape_of(float(km), parts)
        own = [countries[code] for code in codes.split(",")]
        on_land = shapely.union_all(shapely.intersection(borders.geometries[borders.query(shape)], shape)).area
        if sum((country.shape & shape).area for country in own) <= SHARE_IN_COUNTRIES * on_land:
            faults.append(f"{names[0]} is not in {codes}")
        distances = [km_outside(shape, town) for country in own for town in named[country.code, key(near)]]
        if not distances or min(distances) > TOWN_KM.get(kind, TOWN_KM_OTHERWISE):
            faults.append(f"{names[0]} is not near {near}: {min(distances, default=None)}")
        inside = [towns[at] for at in sorted(points.query(shape, "contains"))] if kind in SETTLEMENTS else []
        same = next((town for town in inside if town.country in own and keys(town.names) & keys(names)), None)
        if same and kind == "city":
            same.shape, same.radius_km = shape, same.radius_km / 2
            same.names += names
            codes_of_city = tuple(filter(None, same.admin))
            for town in (town for town in inside if town.admin[1] != "CA" or town.names[0] not in ENCLAVES):
                if town is not same and tuple(filter(None, town.admin))[: len(codes_of_city)] == codes_of_city:
                    town_rules.set_kind(town, "district")
            continue
        if same:
            same.names += names
        if same and kind == same.kind == "district":
            # Its outline is more exact than its circle.
            same.radius_km = 0.5
        kind = {"region": "landscape", "city": "landscape", "town": "resort"}.get(kind, kind)
        areas.append(Area(kind, names, None if own[1:] else own[0], shape=shape))
    if faults:
        sys.exit("\n".join(["Correct these rows of visited.tsv:", *faults]))
    return areas
