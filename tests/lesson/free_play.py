#!/usr/bin/env python3
"""Runs `lesson check` on a sample of the course. With NETSPLIT_THOROUGH, on all of it, and on each example that shows a quiz."""
import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from sample import THOROUGH, sample

COURSE = ("course", "tour", "on_call")


def passes(program, path):
    checked = subprocess.run([program, "lesson", "check", path], capture_output=True, text=True, check=False)
    if checked.returncode == 0 and not (path.parent.name in COURSE and "advice:" in checked.stdout):
        return True
    print(f"{path}:\n{checked.stdout}{checked.stderr}", flush=True)
    return False


def main(program):
    scenarios = {path: json.loads(path.read_bytes()) for path in sorted(Path("scenarios").glob("*/*.json"))}
    paths = [path for path, s in scenarios.items() if "lesson" in s and s.get("gallery", {}).get("quiz", True)]
    assert len(paths) > 60
    if not THOROUGH:
        paths = sample([path for path in paths if path.parent.name in COURSE], 6)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        failed = sum(not ok for ok in pool.map(lambda path: passes(program, path), paths))
    print(f"{len(paths) - failed} of {len(paths)} lessons pass")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
