"""Combines all sources of place names. `scripts/places/place-data` runs it with their folder and the file to write."""

import sys
from collections import defaultdict
from pathlib import Path

import shapely

import borders
import earth
import output
import towns as town_rules
import visited
from model import ISLAND_KM2_MAX, Area, key, keys, square_km

# The name of a town with this many people is not taken for a part or a misspelling of another name.
KNOWN_PEOPLE = 5_000
# A smaller region with the name of a city is hardly more than that city, as Berlin is.
CITY_STATE_KM2_MAX = 2_000
WITH_FEDERAL_STATES = ("AU", "BR", "MX", "NG", "US", "VE")


def without_doubles(coarse: list[Area], exact: list[Area]) -> list[Area]:
    """Leaves out the coarse areas that are also among the exact ones. Seas stay, because the table has only coasts."""
    named = defaultdict(list)
    for area in exact:
        for name in keys(area.names):
            named[name].append(area)
    return [
        area
        for area in coarse
        if area.kind == "sea" or not any(area.shape.intersects(other.shape) for other in named[key(area.names[0])])
    ]


def without_capitals(areas: list[Area], towns: list[Area]) -> list[Area]:
    """Leaves out the provinces that are named after a town in them. People who type Venice mean the town."""
    named = town_rules.by_name([town for town in towns if town.people >= 20_000])
    return [
        area
        for area in areas
        if area.kind != "province"
        or not any(shapely.contains_xy(area.shape, t.lon, t.lat) for t in named[area.country.code, key(area.names[0])])
    ]


def tell_regions_from_cities(areas: list[Area], towns: list[Area]) -> None:
    """A lake in the state of New York is not in "New York", because people would read that as the city."""
    cities = {(town.country, key(town.names[0])) for town in towns if town.people >= town_rules.CITY_PEOPLE}
    for area in areas:
        is_like_city = area.kind in ("state", "region") and (area.country, key(area.names[0])) in cities
        if is_like_city and square_km(area.shape) > CITY_STATE_KM2_MAX:
            area.name_alone = f"{area.names[0]} {'State' if area.country.code in WITH_FEDERAL_STATES else 'Region'}"
            area.names.append(area.name_alone)


def clean_names(area: Area, taken: set[str]) -> None:
    """Removes repeated names, and other names that belong to another place: Monaco is not Munich."""
    names, seen = area.names[:1], keys(area.names[:1])
    for name in area.names[1:]:
        if not keys([name]) <= seen and (key(name) not in taken or name == area.german):
            names.append(name)
            seen |= keys([name])
    area.names = [name.replace("|", " ") for name in names]


def main(sources: Path, target: Path) -> None:
    shapes, geonames = borders.read(sources), town_rules.rows(sources)
    countries = earth.countries(sources, shapes, {row[8] for row in geonames} | {"AQ", "BV", "HM", "IO", "UM"})
    regions = list(earth.regions(sources, shapes, countries))
    towns = town_rules.read(geonames, countries)
    town_rules.add_former_names(sources, towns, countries)
    town_rules.correct_positions(towns)
    town_rules.find_districts(towns)
    town_rules.find_regions(towns, [region for region in regions if region.kind != "province"])
    of_countries = keys([name for country in countries.values() for name in country.names])
    # These names are what people mean, whatever else is also called so.
    first_names = keys([name for one in countries.values() for name in (one.names[0], one.german)])
    large = [one for one in regions + towns if one.kind == "state" or one.people >= 200_000]
    taken = first_names | keys([one.names[0] for one in large])
    for town in towns:
        own = town.names[:3]
        clean_names(town, taken)
        town.names += [name for name in own if key(name) not in first_names]
    areas = [*countries.values(), *without_capitals(regions, towns), *visited.read(countries, towns)]
    areas += without_doubles(list(earth.nature(sources)), areas)
    town_rules.find_outer_districts(towns)
    tell_regions_from_cities(areas, towns)
    for area in areas:
        if area.kind == "island" and square_km(area.shape) > ISLAND_KM2_MAX:
            area.kind = "large island"
    areas += dict.fromkeys(country.region for country in countries.values() if country.region)
    for area in areas + towns:
        clean_names(area, set() if area.kind == "country" else first_names)
    known = [name for area in areas for name in area.names]
    for town in towns:
        known += town.names if town.people >= 10 * KNOWN_PEOPLE else town.names[: town.people >= KNOWN_PEOPLE]
        # The parser must know where OR is a state.
        known += [f"{town.names[0]} OR"] if town.admin[:2] == ("US", "OR") else []
    output.write(target, areas, towns, [keys(known), of_countries])


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
