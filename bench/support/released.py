"""Version 0.3, as a peer. It is not part of the project."""

import lzma
import os
from pathlib import Path

from bench.support import folders
from bench.support.settings import SHARED

NAME = "bbfd3aa"


def program() -> Path | None:
    """The program that `RELEASED` names, or else the one beside the project."""
    if named := os.environ.get("RELEASED"):
        return Path(named).absolute()
    packed = SHARED / "released" / NAME / "kinfolio.xz"
    if not packed.is_file():
        print(f"{NAME} is left out, because neither RELEASED nor {packed} is there.")
        return None

    def unpack(folder: Path) -> None:
        folder.mkdir()
        (folder / "kinfolio").write_bytes(lzma.decompress(packed.read_bytes()))
        (folder / "kinfolio").chmod(0o755)

    return folders.cached(NAME, unpack) / "kinfolio"
