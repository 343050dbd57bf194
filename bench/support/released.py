"""Released versions, as peers. They are not part of the project."""

import lzma
import os
from pathlib import Path

from bench.support import folders
from bench.support.settings import SHARED

VERSION_0_3 = "bbfd3aa"
VERSION_0_4 = "68e0502"


def program(commit: str) -> Path | None:
    """The program that `RELEASED` names, or else the one of this commit beside the project."""
    if named := os.environ.get("RELEASED"):
        return Path(named).absolute()
    packed = SHARED / "released" / commit / "kinfolio.xz"
    if not packed.is_file():
        print(f"{commit} is left out, because neither RELEASED nor {packed} is there.")
        return None

    def unpack(folder: Path) -> None:
        folder.mkdir()
        (folder / "kinfolio").write_bytes(lzma.decompress(packed.read_bytes()))
        (folder / "kinfolio").chmod(0o755)

    return folders.cached(commit, unpack) / "kinfolio"
