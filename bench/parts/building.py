"""The first `make run` in a new clone without a display, beside version 0.4.

Each run compiles everything, so a round takes over half an hour on two cores. The crates and the models are downloaded
beforehand or left out, because their time depends on the network.
"""

import os
import resource
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial

from bench.support import folders, system
from bench.support.released import VERSION_0_4
from bench.support.results import Json, Result, Row, document, keyed_table
from bench.support.rounds import alternate, speedup, spread, with_range


def measure(_stack: ExitStack) -> Result:
    programs: dict[str, Callable[[], Row]] = {"kinfolio": partial(first_run, "HEAD")}
    if subprocess.call(["git", "cat-file", "-e", VERSION_0_4], stderr=subprocess.DEVNULL) == 0:
        programs[VERSION_0_4] = partial(first_run, VERSION_0_4)
    else:
        print(f"{VERSION_0_4} is left out, because this clone does not have that commit.")
    runs = alternate(programs)
    own = [run["processor_minutes"] for run in runs["kinfolio"]]
    summaries = {
        name: {key: spread(run[key] for run in some) for key in some[0]}
        | {"share": speedup([run["processor_minutes"] for run in some], own)}
        for name, some in runs.items()
    }
    figures = {"programs": summaries}
    return Result(figures, markdown(figures))


def first_run(commit: str) -> Row:
    with ExitStack() as stack:
        work = folders.temporary(stack, folders.ON_DISK)
        clone = work / "clone"
        system.run("git", "clone", "--quiet", "--no-checkout", ".", clone)
        system.run("git", "checkout", "--quiet", system.run("git", "rev-parse", commit), cwd=clone)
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
    rows = [
        {
            "program": name,
            "minutes": with_range(program["minutes"]),
            "processor minutes": with_range(program["processor_minutes"]),
            "Kinfolio's share of that": with_range(program["share"]),
        }
        for name, program in figures["programs"].items()
    ]
    return document(f"# The first build, on {system.hardware()}", keyed_table(rows))
