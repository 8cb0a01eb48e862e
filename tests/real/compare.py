#!/usr/bin/env python3
"""compare.py NETSPLIT: simulates the recorded experiments, and prints the figures that miss.

Fails if the manual's tables differ. NETSPLIT_RECORD=1 writes them instead.
Without that or NETSPLIT_THOROUGH=1, it takes a sample.
"""

import gc
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from statistics import median

from experiments import EXPERIMENTS, RUNS, Experiment
from figures import Request, figure_names, figures
from scenarios import scenario

sys.path.append(str(Path(__file__).resolve().parents[1]))
from sample import THOROUGH, sample

HERE = Path(__file__).resolve().parent
PAGE = HERE.parents[1] / "web/manual/reference/presets.md"
COLUMNS = {"outage_s": "outage, s", "failed_percent": "failed, %", "median_ms": "median, ms", "p99_ms": "p99, ms",
           "delayed_percent": "delayed, %", "mean_ms": "mean, ms", "failed_fast_percent": "prompt failures, %",
           "lost_commits": "lost commits"}
TITLES = {"http": "HTTP", "haproxy": "HAProxy", "postgresql": "PostgreSQL", "mysql": "MySQL", "redis": "Redis"}
SIMULATED_RUNS = 3 * RUNS
TOLERANCE = 0.2
OTLP_OK = 1


def stored_commits(netsplit: str, source: str) -> int:
    report = subprocess.run([netsplit, "run", "-", "--format", "json"], text=True, input=source, stdout=subprocess.PIPE,
                            check=False)  # A lost commit breaks a claim, and the status is then 1.
    return next(node["state"]["last number"] for node in json.loads(report.stdout)["nodes"] if node["name"] == "audit")


def simulate(netsplit: str, experiment: Experiment, run: int) -> dict[str, float]:
    source = json.dumps(scenario(experiment, run))
    export = subprocess.check_output([netsplit, "export", "-", "--format", "otlp"], text=True, input=source)
    requests = []
    for resource in json.loads(export)["resourceSpans"]:
        if resource["resource"]["attributes"][0]["value"]["stringValue"] != "users":
            continue
        for span in resource["scopeSpans"][0]["spans"]:
            if "parentSpanId" not in span:
                start_ns, end_ns = int(span["startTimeUnixNano"]), int(span["endTimeUnixNano"])
                requests.append(Request(start_ns / 1e9, (end_ns - start_ns) / 1e9, span["status"]["code"] == OTLP_OK))
    return figures(experiment, requests, stored_commits(netsplit, source) if experiment.restarts_database else 0)


def agrees(simulated: float, real: list[float]) -> bool:
    return abs(simulated - median(real)) <= TOLERANCE * median(real) or min(real) <= simulated <= max(real)


def shown(value: float) -> str:
    return f"{value:,.0f}" if value >= 20 or value == 0 else f"{value:.1f}"


def table_row(cells: list[str]) -> str:
    return f"| {' | '.join(cells)} |\n"


def compare(netsplit: str, experiment: Experiment) -> tuple[str, list[str]]:
    """The row of the table, and the figures that miss."""
    recording = json.loads((HERE / "recordings" / f"{experiment.name}.json").read_text())
    if Experiment(title=experiment.title, **recording["experiment"]) != experiment:
        sys.exit(f"{experiment.name} has changed since it was recorded")
    runs = [simulate(netsplit, experiment, run) for run in range(SIMULATED_RUNS)]
    cells, misses = [f"{TITLES.get(experiment.product, experiment.product)}: {experiment.title}"], []
    for figure in runs[0]:
        real, simulated = [run[figure] for run in recording["runs"]], median(run[figure] for run in runs)
        spread = "" if shown(min(real)) == shown(max(real)) else f" ({shown(min(real))}-{shown(max(real))})"
        cell = f"{shown(median(real))}{spread} / {shown(simulated)}"
        if figure == "outage_s" and not experiment.fault:
            cell = "no fault"
        elif not agrees(simulated, real):
            cell = f"**{cell} miss**"
            misses.append(figure)
        cells.append(cell)
    return table_row(cells), misses


def main() -> None:
    gc.disable()  # The exports have no cycles, and searching them for some is slow.
    tables: dict[str, str] = {}  # the rows under each header
    agreeing = 0
    for experiment in sample(EXPERIMENTS, 8):
        row, misses = compare(sys.argv[1], experiment)
        if not THOROUGH and row not in PAGE.read_text():
            sys.exit(f"{PAGE.name} is out of date; NETSPLIT_RECORD=1 writes this:\n{row}")
        columns = ["experiment", *(COLUMNS[name] for name in figure_names(experiment))]
        header = table_row(columns) + table_row(["---"] * len(columns))
        tables[header] = tables.get(header, "") + row
        agreeing += not misses
        if misses:
            print(experiment.name, *misses)
    if not THOROUGH:
        return
    parts = {re.escape(header) + r"(?:\|.*\n)*": header + rows for header, rows in tables.items()}
    parts[r"In \d+ of \d+ experiments"] = f"In {agreeing} of {len(EXPERIMENTS)} experiments"
    for pattern, text in parts.items():
        if os.environ.get("NETSPLIT_RECORD"):
            PAGE.write_text(re.sub(pattern, text, PAGE.read_text()))
        if re.findall(pattern, PAGE.read_text()) != [text]:
            sys.exit(f"{PAGE.name} is out of date; NETSPLIT_RECORD=1 writes this:\n{text}")


if __name__ == "__main__":
    main()
