"""Programs that take turns, and the median and range of what they measure."""

from collections.abc import Callable, Iterable
from statistics import median
from typing import TypeVar

from bench.support.results import Json, Row, three_digits
from bench.support.settings import amount

T = TypeVar("T")


def alternate(programs: dict[str, Callable[[], T]]) -> dict[str, list[T]]:
    """Runs each program once in each round, so that a machine that slows down slows all of them."""
    results: dict[str, list[T]] = {name: [] for name in programs}
    for number in range(1, amount("ROUNDS", 3) + 1):
        for name, program in programs.items():
            results[name].append(program())
            print(f"round {number}: {name}: {results[name][-1]}")
    return results


def spread(values: Iterable[float]) -> Row:
    ordered = sorted(values)
    return {"median": median(ordered), "low": ordered[0], "high": ordered[-1]}


def speedup(own_s: Iterable[float], other_s: Iterable[float]) -> Row:
    """How many times faster the first program is. Each ratio is from one round."""
    return spread(other / own for own, other in zip(own_s, other_s, strict=True))


def with_range(figure: Json) -> str:
    return f"{three_digits(figure['median'])} ({three_digits(figure['low'])} to {three_digits(figure['high'])})"
