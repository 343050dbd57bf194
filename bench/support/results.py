"""What a part returns, and the Markdown that it is written in."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

Json = Any
Row = dict[str, Any]


@dataclass
class Result:
    figures: Json
    markdown: str
    # Why the part counts as failed, although its figures are saved.
    failure: str | None = None


class NotMeasured(Exception):
    """This machine lacks something that the part needs. That is not a failure."""


def expect(what: str, got: object, expected: object) -> None:
    """Results are checked. Times are only reported."""
    if got != expected:
        raise AssertionError(f"{what}: {got} instead of {expected}")


def document(*paragraphs: str) -> str:
    return "\n\n".join(paragraphs) + "\n"


def table(head: Sequence[str], rows: Iterable[Iterable[object]]) -> str:
    def line(cells: Iterable[object]) -> str:
        return "|" + "".join(" |" if cell == "" else f" {cell} |" for cell in cells)

    return "\n".join([line(head), "|" + "---|" * len(head), *map(line, rows)])


def keyed_table(rows: Sequence[Row]) -> str:
    """A table whose columns are the keys of its rows."""
    return table(list(rows[0]), (row.values() for row in rows))


def titled_tables(heading: str, tables: dict[str, list[Row]]) -> str:
    return document(heading, *(f"### {title}\n\n{keyed_table(rows)}" for title, rows in tables.items()))


def verdict(is_met: bool) -> str:
    return "met" if is_met else "missed"


def yes_or_no(holds: bool) -> str:
    return "yes" if holds else "no"


def megabytes(size_bytes: float) -> str:
    return f"{size_bytes / 1e6:.0f} MB"


def three_digits(number: float) -> str:
    """Three significant digits, and no exponent for large numbers."""
    return str(float(f"{number:.3g}")).removesuffix(".0")
