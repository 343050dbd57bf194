"""Where scripts/env keeps programs and tools, and the variables that change how much is measured."""

import os
from pathlib import Path

CACHE = Path(os.environ["KINFOLIO_CACHE"]).absolute()
TOOLS = CACHE / "tools"
PROGRAMS = Path(os.environ["CARGO_TARGET_DIR"]).absolute() / "local"
KINFOLIO = PROGRAMS / "kinfolio"
# Photos of real cameras, which are not part of the project.
SHARED = Path("../shared")
SEED = 2024


def amount(variable: str, default: int) -> int:
    return int(os.environ.get(variable) or default)
