"""The first `make run` in a new clone without a display.

Each run compiles everything, so a round takes about 20 minutes on two cores. The crates and the models are
downloaded beforehand or left out, because their time depends on the network.
"""

import os
import resource
import subprocess
import time
from contextlib import ExitStack

from bench.support import folders, system
from bench.support.results import Json, Result, Row, document, keyed_table
from bench.support.rounds import alternate, spread, with_range


def measure(_stack: ExitStack) -> Result:
    runs = alternate({"kinfolio": first_run})["kinfolio"]
    figures = {key: spread(run[key] for run in runs) for key in runs[0]}
    return Result(figures, markdown(figures))


def first_run() -> Row:
    with ExitStack() as stack:
        work = folders.temporary(stack, folders.ON_DISK)
        clone = work / "clone"
        system.run("git", "clone", "--quiet", "--no-checkout", ".", clone)
        system.run("git", "checkout", "--quiet", system.run("git", "rev-parse", "HEAD"), cwd=clone)
        system.run("cargo", "fetch", "--locked", "--quiet", cwd=clone)
        env = {name: value for name, value in os.environ.items() if name not in {"DISPLAY", "WAYLAND_DISPLAY", "DEMO"}}
        for name in ("CARGO_TARGET_DIR", "KINFOLIO_DATA", "KINFOLIO_MODELS", "XDG_STATE_HOME"):
            env[name] = str(work / name.lower())
        began, spent = time.monotonic(), processor_seconds()
        # With this argument, the server ends as soon as it has started.
        system.run("scripts/run", "--help", cwd=clone, env=env, stderr=subprocess.STDOUT)
        return {"minutes": (time.monotonic() - began) / 60, "processor_minutes": (processor_seconds() - spent) / 60}


def processor_seconds() -> float:
    """The time of all programs that this one has started and waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def markdown(figures: Json) -> str:
    row = {"minutes": with_range(figures["minutes"]), "processor minutes": with_range(figures["processor_minutes"])}
    return document(f"# The first build, on {system.hardware()}", keyed_table([row]))
