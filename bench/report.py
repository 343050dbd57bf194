"""The files in target/bench: two for each part, and the report of all parts that were ever run in this clone."""

import json
from collections.abc import Iterable
from pathlib import Path

from bench import goals
from bench.support.results import Result

FOLDER = Path("target/bench")


def save(name: str, result: Result) -> None:
    FOLDER.mkdir(parents=True, exist_ok=True)
    (FOLDER / f"{name}.json").write_text(json.dumps(result.figures, indent=2, ensure_ascii=False) + "\n")
    (FOLDER / f"{name}.md").write_text(result.markdown)


def remove(name: str) -> None:
    (FOLDER / f"{name}.json").unlink(missing_ok=True)
    (FOLDER / f"{name}.md").unlink(missing_ok=True)


def join_parts(parts: Iterable[str]) -> None:
    measured = [part for part in parts if (FOLDER / f"{part}.json").exists()]
    figures = {part: json.loads((FOLDER / f"{part}.json").read_text()) for part in measured}
    sections = [(FOLDER / f"{part}.md").read_text() for part in measured]
    summary = goals.markdown(figures)
    save("report", Result(figures, "\n".join([summary, *sections])))
    print(summary)
