"""The ledger beside etcd and the crate quepaxa, with three members each on this machine.

Every client has one string outstanding at a random member, and every write is durable. The runs are interleaved, so
that a machine that slows down slows all programs.
"""

from contextlib import ExitStack
from statistics import median_high

from bench.support import system
from bench.support.results import Json, Result, Row, document, expect, keyed_table, megabytes, table
from bench.support.rounds import spread, with_range
from bench.support.settings import KINFOLIO, PROGRAMS, amount

COMMANDS = {
    "kinfolio": [KINFOLIO, "bench", "ledger", "--json"],
    "etcd": [PROGRAMS / "etcd_bench"],
    "quepaxa": [PROGRAMS / "quepaxa_bench"],
}
# The strings of one run, by the number of clients. Each run takes a few seconds.
ENTRIES = {
    1: {"kinfolio": 2_000, "etcd": 1_500, "quepaxa": 1_500},
    8: {"kinfolio": 8_000, "etcd": 5_000, "quepaxa": 8_000},
    64: {"kinfolio": 40_000, "etcd": 15_000, "quepaxa": 30_000},
    256: {"kinfolio": 120_000, "etcd": 20_000, "quepaxa": 80_000},
}
ENTRY_BYTES = 128
HOUSEHOLD_SIZES = (1, 3, 5, 7)
KILLS = 20
LEADER_KILLS = 3


def measure(_stack: ExitStack) -> Result:
    rounds = amount("ROUNDS", 5)
    figures = {
        "cores": system.CORES,
        "cpu": system.processor(),
        "rounds": rounds,
        "versions": {
            "kinfolio": system.run(KINFOLIO, "--version"),
            "etcd": write("etcd", entries=10, clients=1)["version"],
            "quepaxa": write("quepaxa", entries=10, clients=1)["version"],
        },
        "beside": [compare(clients, rounds) for clients in ENTRIES],
        "households": [household(nodes) for nodes in HOUSEHOLD_SIZES],
        "gaps_ms": {
            "kinfolio": [write("kinfolio", "--kill-one", entries=8_000 + n, clients=8)["gap_ms"] for n in range(KILLS)],
            "etcd": [write("etcd", "--kill-leader", entries=6_000, clients=8)["gap_ms"] for _ in range(LEADER_KILLS)],
        },
        "million": write("kinfolio", "--idle-seconds", 20, entries=amount("MILLION", 1_000_000), clients=256),
    }
    return Result(figures, markdown(figures))


def write(program: str, *options: object, entries: int, clients: int) -> Json:
    load = ["--entries", entries, "--clients", clients, "--size", ENTRY_BYTES]
    run = system.run_json(*COMMANDS[program], *load, *options)
    if program == "kinfolio":
        expect(f"equal chains in {run}", run["chains_equal"], True)
    return run


def compare(clients: int, rounds: int) -> Row:
    runs: dict[str, list[Json]] = {program: [] for program in COMMANDS}
    for _ in range(rounds):
        for program, entries in ENTRIES[clients].items():
            runs[program].append(write(program, entries=entries, clients=clients))
    load: Row = {"clients": clients, **{program: medians(runs[program]) for program in COMMANDS}}
    load["fdatasync_p50_ms"] = median_high(run["fdatasync_p50_ms"] for run in runs["kinfolio"])
    pairs = zip(load["kinfolio"]["runs"], load["etcd"]["runs"], strict=True)
    load["ratio"] = spread(own / other for own, other in pairs)
    rates = ", ".join(f"{program} {load[program]['ops_per_s']:.0f}/s" for program in COMMANDS)
    print(f"{clients} clients: {rates}, {with_range(load['ratio'])} ×")
    return load


def medians(runs: list[Json]) -> Row:
    figures = {name: median_high(run[name] for run in runs) for name in ("ops_per_s", "p50_ms", "p99_ms")}
    return figures | {"runs": [run["ops_per_s"] for run in runs]}


def household(nodes: int) -> Row:
    run = write("kinfolio", "--nodes", nodes, entries=40_000, clients=64)
    kept = ("ops_per_s", "p99_ms", "blocks", "duels", "ballots_per_block")
    return {"nodes": nodes} | {name: run[name] for name in kept}


def markdown(figures: Json) -> str:
    versions = figures["versions"]
    gaps = figures["gaps_ms"]["kinfolio"]
    etcd_gaps = figures["gaps_ms"]["etcd"]
    million = figures["million"]
    columns = [column for program in COMMANDS for column in (f"{program} ops/s", "p50 ms", "p99 ms")]
    return document(
        "# Ledger",
        f"Three members on {system.hardware()}, {ENTRY_BYTES}-byte strings each to a random member, one outstanding\n"
        f"per client, every write durable; {figures['rounds']} interleaved rounds, medians. "
        f"{versions['kinfolio']}, etcd {versions['etcd']}; the crate quepaxa {versions['quepaxa']} over\n"
        "bare TCP, without TLS, signatures or a chain.",
        table(["clients", *columns, "kinfolio is, to etcd", "fdatasync p50 ms"], map(load_row, figures["beside"])),
        "Households of other sizes, 64 clients:",
        keyed_table([household_row(run) for run in figures["households"]]),
        "Longest gap in acknowledgements when one node is killed and started again (8 clients): "
        "any of three nodes of Kinfolio,\n"
        f"{len(gaps)} times: median {median_high(gaps):.1f} ms, longest {max(gaps):.1f} ms; "
        f"the leader of etcd, {len(etcd_gaps)} times:\n"
        f"median {median_high(etcd_gaps):.0f} ms, longest {max(etcd_gaps):.0f} ms.",
        f"After {million['entries']} strings: {megabytes(million['rss_bytes_max'])} of memory in the largest node; "
        f"idle, {million['idle_cpu_percent']:.2f} % of a core.",
    )


def load_row(load: Row) -> list[object]:
    cells = [load["clients"]]
    for program in COMMANDS:
        run = load[program]
        cells += [f"{run['ops_per_s']:.0f}", f"{run['p50_ms']:.2f}", f"{run['p99_ms']:.2f}"]
    return [*cells, with_range(load["ratio"]), f"{load['fdatasync_p50_ms']:.2f}"]


def household_row(run: Row) -> Row:
    return {
        "nodes": run["nodes"],
        "ops/s": f"{run['ops_per_s']:.0f}",
        "p99 ms": f"{run['p99_ms']:.2f}",
        "blocks": run["blocks"],
        "duels": run["duels"],
        "ballots per block": f"{run['ballots_per_block']:.3f}",
    }
