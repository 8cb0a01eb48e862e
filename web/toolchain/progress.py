#!/usr/bin/env python3
"""Builds with Ninja and shows how far it is and how long the rest will take: progress.py BUILD_PRESET [STATUS_FILE]

Ninja counts steps, but a bundle of C++ takes hundreds of times as long as a small C file. So each step is weighed by its
sources, and the time for what is left is estimated from this machine's pace so far. Messages of the compiler pass through.
STATUS_FILE always holds the latest estimate, for others to show.
"""
import json
import os
import queue
import re
import shlex
import subprocess
import sys
import threading
import time
from collections.abc import Iterable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Processor seconds on the machine of tests/bench/README.md. Only their ratios matter.
C_FILE = 0.3
CPP_FILE = 1.5
CPP_BYTE = 1e-4
LINK = 12.0


def cost_of(source: Path) -> float:
    if source.suffix == ".c" or not source.is_file() or "generated" in source.parts:
        return C_FILE
    if ROOT not in source.parents:  # Dear ImGui has few templates.
        return CPP_FILE
    parts: list[str] = re.findall(r'(?m)^#include "(.*\.cpp)"', source.read_text(encoding="utf-8"))
    return CPP_FILE + CPP_BYTE * sum((ROOT / part).stat().st_size for part in parts or [str(source)])


def folder_and_targets(preset: str) -> tuple[Path, list[str]]:
    presets = json.loads((ROOT / "CMakePresets.json").read_bytes())
    builds, configures = ({each["name"]: each for each in presets[kind]} for kind in ("buildPresets", "configurePresets"))
    if preset not in builds:
        sys.exit(f"found the build preset '{preset}', expected one of {', '.join(builds)}")
    name = builds[preset]["configurePreset"]
    configure = configures[name]
    while "binaryDir" not in configure:
        configure = configures[configure["inherits"]]
    folder = configure["binaryDir"].replace("${sourceDir}", str(ROOT)).replace("${presetName}", name)
    return Path(folder), builds[preset].get("targets", ["all"])


def compile_steps(folder: Path, targets: list[str]) -> dict[str, float]:
    """The cost of each object file that the targets need."""
    commands = subprocess.run(["ninja", "-C", folder, "-t", "commands", *targets], capture_output=True, text=True, check=False)
    found = re.findall(r"(?m) -o (\S+\.o) -c (.+)$", commands.stdout)
    return {made: cost_of(folder / shlex.split(source)[0]) for made, source in found}


def in_words(seconds: float) -> str:
    if seconds < 50:
        return "less than a minute left"
    minutes = max(1, round(seconds / 60))
    return f"about {minutes} minute{'s' if minutes > 1 else ''} left"


class Estimate:
    def __init__(self, steps: dict[str, float], jobs: int) -> None:
        self.open = dict(steps)
        self.link = LINK * jobs  # The other processors wait meanwhile.
        self.done = 0.0
        self.share = 0.0
        self.end = 0.0  # Expected length of the whole build in seconds.

    def finish(self, made: str, steps_left: int, seconds: float) -> None:
        """`made` is built after so many seconds, and Ninja has so many steps left."""
        self.done += self.open.pop(made, 0)
        # After a change only some of the open steps run, and Ninja does not say which.
        left = sum(self.open.values()) * min(1, steps_left / max(1, len(self.open))) + self.link
        self.share = self.done / (self.done + left)
        self.end = seconds / self.share if self.share else 0

    def words(self, seconds: float) -> str:
        if not self.open:
            return "linking, the last long step"
        if self.share < 0.08:
            return f"{self.share:.0%}, estimating the time left"
        return f"{self.share:.0%}, {in_words(self.end - seconds) if seconds < self.end else 'slower than estimated'}"


def with_pauses(lines: Iterable[str]) -> Iterator[str]:
    """The lines, and an empty text for each second without one: a large bundle takes a minute."""
    arrived: queue.Queue[str | None] = queue.Queue()

    def read() -> None:
        for line in lines:
            arrived.put(line)
        arrived.put(None)

    threading.Thread(target=read, daemon=True).start()
    while True:
        try:
            yield from iter(lambda: arrived.get(timeout=1), None)
            return
        except queue.Empty:
            yield ""


def main(preset: str, status_file: str = os.devnull) -> int:
    folder, targets = folder_and_targets(preset)
    jobs = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    estimate = Estimate(compile_steps(folder, targets), jobs)
    terminal = sys.stderr.isatty()
    clear = "\r\033[K" if terminal else ""
    began = told = time.monotonic()
    with subprocess.Popen(["ninja", "-C", folder, f"-j{jobs}", *targets], env=os.environ | {"NINJA_STATUS": "[%f/%t] "},
                          stdout=subprocess.PIPE, text=True, errors="replace") as ninja:
        for line in with_pauses(ninja.stdout or []):
            now = time.monotonic()
            if step := re.match(r"\[(\d+)/(\d+)\] .*?(\S+)$", line):
                estimate.finish(step[3], int(step[2]) - int(step[1]), now - began)
            elif line and not line.startswith(("ninja: Entering", "ninja: no work")):
                print(clear + line, end="", file=sys.stderr)
            words = estimate.words(now - began)
            Path(status_file).write_text(f"building: {words}\n", encoding="utf-8")
            if terminal or now - told >= 20:  # A log gets a line now and then.
                told = now
                minutes, seconds = divmod(int(now - began), 60)
                end = "" if terminal else "\n"
                print(f"{clear}netsplit: {minutes}:{seconds:02} {words}", end=end, file=sys.stderr, flush=True)
    print(clear, end="", file=sys.stderr)
    return ninja.returncode


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    try:
        sys.exit(main(*sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
