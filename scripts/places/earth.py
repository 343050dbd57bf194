"""Countries, regions, lakes, seas and landscapes, from the borders, Unicode's CLDR and Natural Earth."""

import re
from collections import defaultdict
from collections.abc import Iterator
from difflib import SequenceMatcher
from pathlib import Path

import babel
import shapefile
import shapely
from shapely import Geometry

from model import ISLAND_KM2_MAX, Area, key, square_km, table, widened

LANGUAGES = ("en", "de", "fr", "es", "it", "nl")
# OpenStreetMap has all states of these countries, and its borders are exact.
WITH_STATES = ("AU", "BE", "CA", "ES", "GB", "US")
# People write the code of these countries' states after a town.
WITH_CODES = ("AU", "CA", "US")
# Natural Earth has the provinces or municipalities of these countries, and names the region of each.
WITH_PROVINCES = ("FR", "IT", "LV", "MK", "MT", "SI")
# The regions of these are wrong or incomplete in Natural Earth.
WITHOUT_REGIONS = ("CY", "XK")
# Natural Earth has their bays as seas of their own. The centres of those lie within these bounds.
WHOLE_SEAS = {"Baltic Sea": (9.5, 53, 31, 66), "Mediterranean Sea": (-5.5, 30, 26, 46), "North Sea": (2, 51, 8.5, 56)}
ON_TWO_CONTINENTS = ("RU", "TR")
TITLES = re.compile(
    r"^(Kanton|Canton of|Provinz|Province of|Region|Präfektur|Département|County|Gespanschaft|Woiwodschaft) "
    r"| (Province|Region|Prefecture|County|Governorate|District|Voivodeship|Mountains|Desert|Peninsula|Ocean)$"
)
DETAIL_DEGREES = 0.006
SHORE_KM = 3

Record = dict[str, str]


def features(sources: Path, name: str) -> Iterator[tuple[Record, Geometry]]:
    for one in shapefile.Reader(next(sources.glob(f"earth/share/**/ne_10m_{name}.shp"))).iterShapeRecords():
        record = {field.lower(): str(value or "").strip() for field, value in one.record.as_dict().items()}
        if record["name"] and one.shape.points:
            yield record, shapely.make_valid(shapely.geometry.shape(one.shape).simplify(DETAIL_DEGREES)).buffer(0)


def names_of(record: Record) -> list[str]:
    names = [name for name in (*(record[f"name_{one}"] for one in LANGUAGES), record["name"]) if name]
    short = (TITLES.sub("", name) for name in names)
    return names + [name for name in short if not re.fullmatch(r"(North|South|East|West)(ern)?|Central|Indian", name)]


NAMES = {code: (german, names.split("|")) for code, german, names in table("names.tsv")}


def corrected(code: str, area: Area) -> Area:
    """Puts the names from `names.tsv` first. Those with a minus are removed."""
    german, names = NAMES.get(code, ("", []))
    area.german = german or area.german
    every = (*names, *area.names, area.german)
    area.names = [name for name in every if name and name[0] != "-" and f"-{name}" not in names]
    return area


def countries(sources: Path, borders: dict[str, Geometry], codes: set[str]) -> dict[str, Area]:
    territories = [babel.Locale(language).territories for language in LANGUAGES]
    found, records = {}, list(features(sources, "admin_0_countries"))
    # Antarctica has no borders.
    (antarctica,) = (shape for record, shape in records if record["iso_a2_eh"] == "AQ")
    borders = borders | {"AQ": antarctica.simplify(0.1).buffer(0.5, quad_segs=1) | shapely.box(-180, -90, 180, -78)}
    for code in sorted(codes & borders.keys()):
        names = [names[code] for names in territories]
        names.insert(0, names[0].replace("&", "and"))
        names += [babel.Locale(own).territories.get(code, "") for own in own_languages(code)]
        area = Area("country", names, code=code, german=territories[1][code], shape=borders[code])
        found[code] = corrected(code, area)
    continents = {}
    for record, _ in records:
        code, name = record["iso_a2_eh"], record["continent"]
        if code in found and code not in ON_TWO_CONTINENTS and name in NAMES and not found[code].region:
            found[code].region = continents.setdefault(name, corrected(name, Area("landscape", [])))
    return found


def own_languages(code: str) -> list[str]:
    spoken = babel.core.get_global("territory_languages").get(code, {})
    official = (one for one, about in spoken.items() if about["official_status"] in ("official", "de_facto_official"))
    return sorted(filter(babel.localedata.exists, official))


def region(record: Record, country: Area, shape: Geometry) -> Area:
    """The translations are left out if they resemble no other name, because some are those of another place."""
    own = [record["name"], record["gn_name"], record["woe_name"], *record["name_alt"].split("|")]
    pairs = ((key(one), key(other)) for one in own for other in (record[f"name_{code}"] for code in LANGUAGES) if one)
    if not any(one in other or SequenceMatcher(None, one, other).ratio() > 0.6 for one, other in pairs):
        return Area("region", own[:1], country, shape=shape)
    names = [name.removeprefix("Emirate of ") for name in names_of(record)]
    names += [f"{title} {record['name']}" for title in ("County", "Co.") if country.code == "IE"]
    return Area("region", names, country, german=TITLES.sub("", record["name_de"]), shape=shape)


def regions(sources: Path, borders: dict[str, Geometry], by_code: dict[str, Area]) -> Iterator[Area]:
    """States and regions, which are part of a place's name, and provinces, which are not."""
    records = list(features(sources, "admin_1_states_provinces_lakes"))
    land = shapely.STRtree([shape for _, shape in records])
    states, groups = {}, defaultdict(list)
    for record, shape in records:
        code = record["iso_3166_2"]
        country = by_code.get(code[:2]) or by_code.get(record["iso_a2"])
        if not country or country.code in WITHOUT_REGIONS or not country.shape.intersects(shape):
            continue
        area = region(record, country, shape)
        if country.code in WITH_CODES:
            states[code] = area
            continue
        if country.code in WITH_PROVINCES and record["region"]:
            groups[country.code, record["region"]].append(shape)
        if country.code in WITH_STATES + WITH_PROVINCES:
            shore = widened(shape, SHORE_KM)
            area.kind = "province"
            area.shape = shape | (shore - shapely.union_all(land.geometries[land.query(shore)]))
        yield corrected(code, area)
    for (code, name), shapes in groups.items():
        shape = shapely.union_all([one.buffer(DETAIL_DEGREES, quad_segs=1) for one in shapes]).buffer(-DETAIL_DEGREES)
        yield corrected(f"{code}-{name}", Area("region", [name], by_code[code], shape=shape.simplify(0.002)))
    for code, shape in borders.items():
        if code[:2] in WITH_STATES and code[2:] and (code in states or f"state {code}" in NAMES):
            area = states.get(code) or Area("state", [], by_code[code[:2]])
            area.kind, area.shape, area.code = "state", shape, code[3:] if code in states else ""
            yield corrected(f"state {code}", area)


def is_small_and_apart(island: Geometry, land: shapely.STRtree) -> bool:
    """The outlines are coarse. One that touches the mainland would give its name to the towns there."""
    touched = land.geometries[land.query(island, "intersects")]
    return square_km(island) <= ISLAND_KM2_MAX and all(other.area < 2 * island.area for other in touched)


def nature(sources: Path) -> Iterator[Area]:
    land = shapely.STRtree(shapely.get_parts([shape for _, shape in features(sources, "admin_0_countries")]))
    for name, kind in ("lakes", "lake"), ("geography_marine_polys", "sea"), ("geography_regions_polys", "landscape"):
        found = list(features(sources, name))
        for record, shape in found:
            if bounds := WHOLE_SEAS.get(record["name_en"]):
                bays = [bay for _, bay in found if shapely.box(*bounds).contains(bay.centroid)]
                shape = shapely.union_all([shape, *bays])
            if record["featurecla"] not in ("Continent", "Dragons-be-here"):
                wide = widened(shape.simplify(0.01), SHORE_KM + 2 * (kind == "sea"))
                is_island = record["featurecla"] == "Island" and is_small_and_apart(wide, land)
                yield corrected(record["name_en"], Area("island" if is_island else kind, names_of(record), shape=wide))
