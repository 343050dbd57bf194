"""Folders for one part, and those that are kept for the next run."""

import shutil
import tempfile
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from bench.support.settings import CACHE

# On the disk of the cache, even if TMPDIR is in memory.
ON_DISK = CACHE / "bench"


def temporary(stack: ExitStack, parent: Path | None = None) -> Path:
    if parent:
        parent.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="kinfolio-", dir=parent))
    stack.callback(remove, folder)
    return folder


def cached(name: str, create: Callable[[Path], object]) -> Path:
    """A folder that takes long to create. It gets its name only when it is complete."""
    folder = ON_DISK / name
    if not folder.exists():
        unfinished = ON_DISK / f"{name}.making"
        remove(unfinished)
        ON_DISK.mkdir(parents=True, exist_ok=True)
        create(unfinished)
        unfinished.rename(folder)
    return folder


def emptied(folder: Path) -> Path:
    remove(folder)
    folder.mkdir()
    return folder


def remove(folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)


def files_below(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file())


def bytes_on_disk(path: Path) -> int:
    return path.stat().st_blocks * 512
