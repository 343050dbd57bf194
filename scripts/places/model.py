"""What all sources are converted to."""

import math
import re
import unicodedata
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import shapely
from shapely import Geometry

KM_PER_DEGREE = 111.195
# People say that they were on Mallorca, but hardly that they were on Honshu.
ISLAND_KM2_MAX = 12_000
LETTERS = str.maketrans(dict(zip("ßæœþøđðłħıς", "ss ae oe th o d d l h i σ".split(), strict=True)))
UMLAUTS = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue"})
SHORT_WORDS = {"saint": "st", "sankt": "st", "mount": "mt", "fort": "ft"}


@dataclass(eq=False)
class Area:
    """`places/area.rs` describes the fields."""

    kind: str
    names: list[str]
    country: "Area | None" = None
    region: "Area | None" = None
    code: str = ""
    german: str = ""
    former: list[str] = field(default_factory=list)
    shape: Geometry | None = None
    lat: float = 0
    lon: float = 0
    radius_km: float = 0
    people: int = 0
    geonames_id: str = ""
    part_of: "Area | None" = None
    name_alone: str = ""
    # GeoNames' kind of town, and its codes from the region down to the municipality.
    feature: str = ""
    admin: tuple[str, ...] = ()


@cache
def key(name: str) -> str:
    """A name as `search/place_names.rs` compares it."""
    plain = "".join(c for c in unicodedata.normalize("NFKD", name) if unicodedata.category(c)[0] != "M")
    words = re.findall(r"[^\W_]+", unicodedata.normalize("NFC", plain).lower().translate(LETTERS))
    return "".join(SHORT_WORDS.get(word, word) for word in words[words[:1] == ["the"] :])


def keys(names: list[str]) -> set[str]:
    """The keys of the names, also with their umlauts written out."""
    spelled = [name.lower().translate(UMLAUTS) for name in names if not name.isascii()]
    return {key(name) for name in names + spelled} - {""}


def table(name: str) -> list[list[str]]:
    """The rows of a table beside this file."""
    lines = Path(__file__).with_name(name).read_text().splitlines()
    return [line.split("\t") for line in lines if line and not line.startswith("#")]


def distance_km(area: Area, lat: float, lon: float) -> float:
    return KM_PER_DEGREE * math.hypot(area.lat - lat, (area.lon - lon) * math.cos(math.radians(lat)))


def square_km(shape: Geometry) -> float:
    return shape.area * KM_PER_DEGREE**2 * math.cos(math.radians(shape.centroid.y))


def widened(shape: Geometry, km: float) -> Geometry:
    scale = [KM_PER_DEGREE * math.cos(math.radians(shape.centroid.y)), KM_PER_DEGREE]
    wide = shapely.transform(shape, lambda points: points * scale).buffer(km, quad_segs=4).simplify(km / 8)
    return shapely.transform(wide, lambda points: points / scale)
