#!/usr/bin/env python3
"""Runs a linker, and keeps what it made: ccache does that for objects only, and Emscripten optimises a whole program as it links.

    link.py em++ ARGUMENTS...

The same objects, libraries, scripts and flags give the same program, in any checkout. It is kept in
${XDG_CACHE_HOME:-~/.cache}/netsplit/links, the latest 24 of them; deleting that folder is safe.
"""
import hashlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

KEPT = 24


def fingerprint(arguments: list[str], target: Path) -> str:
    """Of all that the result depends on. A tool is known by its place, size and date."""
    told = hashlib.sha256(target.name.encode())
    for tool in (arguments[0], shutil.which("wasm-opt") or "", shutil.which("clang++-14") or ""):
        path = Path(tool).resolve()
        seen = path.stat() if path.is_file() else None
        told.update(f"{path} {seen and (seen.st_size, seen.st_mtime_ns)}\n".encode())
    for argument in arguments[1:]:
        file = Path(argument)
        told.update(file.read_bytes() if file.is_file() and file != target else argument.encode())
        told.update(b"\0")
    return told.hexdigest()


def main(arguments: list[str]) -> int:
    if "-o" not in arguments or any(a.startswith("@") for a in arguments):
        return subprocess.call(arguments)
    target = Path(arguments[arguments.index("-o") + 1])
    if target.name.startswith("cmTC_"):  # CMake tries the compiler, under another name each time.
        return subprocess.call(arguments)
    made = [target, target.with_suffix(".wasm")]
    links = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "netsplit" / "links"
    kept = links / fingerprint(arguments, target)
    if kept.is_dir():
        for file in kept.iterdir():
            shutil.copy(file, target.parent / file.name)
        os.utime(kept)
        return 0
    status = subprocess.call(arguments)
    if status != 0 or not all(file.is_file() for file in made):
        return status
    being_kept = links / f"{kept.name}.{os.getpid()}"
    being_kept.mkdir(parents=True)
    for file in made:
        shutil.copy(file, being_kept)
    try:
        being_kept.rename(kept)
    except OSError:  # Somebody else has just kept the same.
        shutil.rmtree(being_kept)
    for old in sorted(links.iterdir(), key=lambda folder: folder.stat().st_mtime, reverse=True)[KEPT:]:
        shutil.rmtree(old, ignore_errors=True)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
