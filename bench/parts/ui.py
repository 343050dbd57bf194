"""The timeline of a million records in Chromium.

This measures whether the scrubber reaches every photo, how soon a jump shows placeholders, the longest task while
flinging, also through a month with tens of thousands of photos, and how many nodes and how much memory that takes.
"""

import itertools
from contextlib import ExitStack

from bench.support import folders, system
from bench.support.browser import PIXEL_RATIO, Page
from bench.support.device import CROWDED_MONTH, Device, Server, generate_indexed_library
from bench.support.results import Json, Result, Row, document, megabytes, table, verdict, yes_or_no
from bench.support.settings import amount
from bench.support.timing import quantile_high

GOAL_TASK_MS = 50
GOAL_JUMP_MS = 150
GOAL_HEAP_BYTES = 150e6
GOAL_NODES = 5_000
FLING_PIXELS = 40_000
SCRUBBER_MARGIN = 14
# Its multiples spread evenly between 0 and 1.
GOLDEN_RATIO = 0.618_034

IS_SETTLED = """document.querySelector('[data-testid=timeline] section') !== null
  && document.querySelector('[data-testid=timeline] .unloaded') === null"""
TIME_NEXT_JUMP = """void (window.jumped = new Promise((done) => addEventListener('pointerdown', () => {
  const began = performance.now();
  const find = (selector) => document.querySelector(`[data-testid=timeline] ${selector}`);
  const position = () => find('section')?.style.cssText + find('').scrollTop;
  const before = position();
  const look = () => {
    const hasMoved = find('section') && position() !== before;
    const isDrawn = find(':is(.unloaded, [data-photo-id])');
    if (hasMoved && isDrawn) requestAnimationFrame(() => done(performance.now() - began));
    else if (performance.now() - began > 5000) done(null);
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}, { once: true, capture: true })))"""


def measure(stack: ExitStack) -> Result:
    records = amount("RECORDS", 1_000_000)
    crowd = amount("CROWD", 70_000)
    work = folders.cached(f"library-{records}-{crowd}", lambda folder: generate_indexed_library(folder, records, crowd))
    server = Server(stack, Device(work))
    page = Page(stack, width=1280, height=800)
    page.sign_in(server)
    page.wait_for(IS_SETTLED)
    timeline = server.api.get("timeline")
    counts = {month["month"]: month["count"] for month in timeline["months"]}

    reached = reach_both_ends(page, server, timeline["months"])
    jump_ms = time_jumps(page, amount("JUMPS", 60))
    longest_task_ms = time_flings(page, counts)
    page.wait_for(IS_SETTLED)
    figures = {
        "records": timeline["total"],
        "crowded": {"month": CROWDED_MONTH, "photos": counts.get(CROWDED_MONTH, 0)},
        "cores": system.CORES,
        "cpu": system.processor(),
        "device_pixel_ratio": PIXEL_RATIO,
        "reached": reached,
        "jump_ms": jump_ms,
        "longest_task_ms": longest_task_ms,
        "heap_bytes": page.heap_bytes(),
        "nodes": page.evaluate("document.querySelectorAll('*').length"),
    }
    return Result(figures, markdown(figures))


def jump(page: Page, share: float) -> float | None:
    """Presses the scrubber. Returns the milliseconds until placeholders or photos of that place were on the screen."""
    box = page.evaluate("document.querySelector('[data-testid=scrubber]').getBoundingClientRect().toJSON()")
    x = box["x"] + box["width"] / 2
    y = box["top"] + SCRUBBER_MARGIN + share * (box["height"] - 2 * SCRUBBER_MARGIN)
    # Its ends reach into the margins.
    if share == 0:
        y -= 10
    elif share == 1:
        y += 10
    page.evaluate(TIME_NEXT_JUMP)
    for event in ("mousePressed", "mouseReleased"):
        page.call("Input.dispatchMouseEvent", type=event, x=x, y=y, button="left", clickCount=1)
    return page.evaluate("window.jumped")


def reach_both_ends(page: Page, server: Server, months: list[Row]) -> dict[str, bool]:
    def rows(month: Row, first: int) -> list[Row]:
        return server.api.get(f"timeline/{month['month']}?from={first}&limit=100")["rows"]

    newest = rows(months[0], 0)
    oldest = rows(months[-1], max(0, months[-1]["count"] - 100))
    return {"newest": reaches(page, 0, newest[0], newest), "oldest": reaches(page, 1, oldest[-1], oldest)}


def reaches(page: Page, share: float, photo: Row, neighbours: list[Row]) -> bool:
    jump(page, share)
    page.wait_for(IS_SETTLED)
    # One tile stands for all photos of a burst.
    burst = photo.get("burst")
    candidates = [row for row in neighbours if row.get("burst") == burst] if burst else [photo]
    try:
        page.wait_for_element(",".join(f'[data-photo-id="{row["id"]}"]' for row in candidates))
    except TimeoutError:
        return False
    return True


def time_jumps(page: Page, count: int) -> Row:
    jumps = [jump(page, number * GOLDEN_RATIO % 1) for number in range(count)]
    times = [ms for ms in jumps if ms is not None]
    return {
        "p50": quantile_high(times, 0.5),
        "p95": quantile_high(times, 0.95),
        "max": max(times),
        "lost": count - len(times),
    }


def time_flings(page: Page, counts: dict[str, int]) -> Row:
    def fling(times: int) -> None:
        gesture = {"x": 500, "y": 400, "yDistance": -FLING_PIXELS, "speed": 16_000, "preventFling": False}
        for _ in range(times):
            page.call("Input.synthesizeScrollGesture", **gesture)

    def fling_through_crowd() -> None:
        newer = sum(counts[month] for month in itertools.takewhile(lambda month: month != CROWDED_MONTH, counts))
        jump(page, (newer + 10) / sum(counts.values()))
        fling(10)

    print("flinging")
    jump(page, 0.3)
    flinging = longest_task(page.trace(lambda: fling(6)))
    print(f"flinging through {CROWDED_MONTH}")
    return {"flinging": flinging, "crowded": longest_task(page.trace(fling_through_crowd))}


def longest_task(trace: list[Json]) -> Row:
    """The longest task of the page's main thread in milliseconds, on a core (`tdur`) and by the clock (`dur`).

    The clock also counts what others had of that core meanwhile: the node, and Chromium's painting without a GPU.
    """
    names = [event for event in trace if event["name"] == "thread_name"]
    main_threads = {(event["pid"], event["tid"]) for event in names if event["args"]["name"] == "CrRendererMain"}
    events = [event for event in trace if event.get("tdur") and (event["pid"], event["tid"]) in main_threads]
    tasks = [event for event in events if event["name"].endswith("RunTask") and event.get("dur")]
    longest = max(tasks, key=lambda task: task["tdur"])
    print_slow_steps(longest, events)
    return {"core": longest["tdur"] / 1000, "clock": max(task["dur"] for task in tasks) / 1000}


def print_slow_steps(task: Json, events: list[Json]) -> None:
    inside = [event for event in events if task["ts"] <= event["ts"] < task["ts"] + task["dur"]]
    slow = [event for event in inside if event["tdur"] > 2000 and not event["name"].endswith("RunTask")]
    labels = list(dict.fromkeys(f"{event['name']} {event['tdur'] / 1000:.0f}" for event in slow))
    print(f"  {task['tdur'] / 1000:.0f} ms: {', '.join(labels[:8])}")


def markdown(figures: Json) -> str:
    def task_row(what: str, name: str) -> list[str]:
        task = figures["longest_task_ms"][name]
        got = f"{task['core']:.0f} ms ({task['clock']:.0f} ms)"
        return [what, got, f"< {GOAL_TASK_MS} ms", verdict(task["core"] < GOAL_TASK_MS)]

    reached = figures["reached"].values()
    jumps = figures["jump_ms"]
    heap = figures["heap_bytes"]
    rows = [
        [
            "the newest and the oldest photo by the scrubber",
            ", ".join(map(yes_or_no, reached)),
            "both",
            verdict(all(reached)),
        ],
        [
            "jump to first placeholders, p50 · p95 · max",
            " · ".join(f"{jumps[name]:.0f} ms" for name in ("p50", "p95", "max")),
            f"< {GOAL_JUMP_MS} ms",
            verdict(jumps["max"] < GOAL_JUMP_MS),
        ],
        task_row("longest task while flinging, on a core (by the clock)", "flinging"),
        task_row("the same in the crowded month", "crowded"),
        ["JS heap", megabytes(heap), f"< {megabytes(GOAL_HEAP_BYTES)}", verdict(heap < GOAL_HEAP_BYTES)],
        ["DOM nodes", figures["nodes"], "bounded", verdict(figures["nodes"] < GOAL_NODES)],
    ]
    return document(
        "# The UI",
        f"{figures['records']} records, {figures['crowded']['photos']} of them in {CROWDED_MONTH}, "
        f"in Chromium at device pixel ratio {PIXEL_RATIO}, on {system.hardware()}.",
        table(["", "got", "goal", ""], rows),
    )
