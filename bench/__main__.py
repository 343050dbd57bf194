"""Runs the benchmarks beside their peers, on the same files and cores. Writes target/bench/report.{md,json}."""

import argparse
import pkgutil
import signal
import sys
import time
import traceback
from contextlib import ExitStack

from bench import report
from bench.support.results import NotMeasured, Result

# The function of each part, in the order of the report. It is imported when it runs, so that dlib and NumPy are not
# loaded for the others. It gets an `ExitStack`, which stops its processes and removes its folders.
PARTS = {
    "import": "imports:measure_generated",
    "heic": "imports:measure_heic",
    "jpeg": "imports:measure_jpeg",
    "transfers": "transfers:measure",
    "household": "household:measure",
    "ledger": "ledger:measure",
    "search": "search:measure",
    "crowd": "crowd:measure",
    "tagging": "tagging:measure",
    "rebuild": "rebuild:measure",
    "pending": "pending:measure",
    "reindex": "reindex:measure",
    "tidy": "tidy:measure",
    "highlights": "highlights:measure",
    "following": "following:measure",
    "edits": "edits:measure",
    "upload": "upload:measure",
    "phones": "phones:measure",
    "offline": "offline:measure",
    "faces": "faces:measure",
    "descriptions": "descriptions:measure",
    "recognition": "recognition:measure",
    "ui": "ui:measure",
    "copies": "copies:measure",
    "window": "window:measure",
    "idle": "idle:measure",
    "network": "network:measure",
    "building": "building:measure",
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/bench", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", default=list(PARTS))
    parser.add_argument("--check-names", action="store_true", help="only check that the parts exist")
    arguments = parser.parse_args()
    for part in arguments.parts:
        if part not in PARTS:
            parser.error(f"unknown part '{part}'. The parts are: {' '.join(PARTS)}")
    if arguments.check_names:
        return 0

    # By default these signals would end Python without cleaning up.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    failed = []
    for part in arguments.parts:
        print(f"== Measure: {part}")
        began = time.monotonic()
        outcome = ""
        if not run_part(part):
            failed.append(part)
            outcome = "FAILED after "
        print(f"== Measure: {part}: {outcome}{time.monotonic() - began:.0f} s")
    report.join_parts(PARTS)
    print("Failed parts:", " ".join(failed) or "none")
    return 1 if failed else 0


def run_part(part: str) -> bool:
    """Replaces the saved result of a part. Returns False if it failed."""
    report.remove(part)
    try:
        with ExitStack() as stack:
            result: Result = pkgutil.resolve_name(f"bench.parts.{PARTS[part]}")(stack)
            report.save(part, result)
    except NotMeasured as reason:
        print(f"This was not measured: {reason}.")
        return True
    except Exception:
        traceback.print_exc()
        return False
    print(result.markdown)
    if result.failure:
        print(result.failure, file=sys.stderr)
    return not result.failure


if __name__ == "__main__":
    sys.exit(main())
