#!/usr/bin/env python3
"""Fetches pinned sources into the cache and prints the folder of each: sources.py PINS.json NAME...

A source has two archives, each with its SHA-256: Debian's and its own project's. The machine's Debian mirror is tried first,
if it has one. Debian's archives are named by the upstream version alone, so they outlast the revisions of a package.
"""
import fcntl
import hashlib
import http.client
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple, TypedDict

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "netsplit" / "src"
TIMEOUT_SECONDS = 30


class Archive(TypedDict):
    address: str
    sha256: str


class Pin(TypedDict):
    version: str
    upstream: Archive
    debian: Archive  # Its address is relative to a mirror.


class Origin(NamedTuple):
    address: str
    sha256: str
    download: Callable[[str, Path], None]
    adapt: Callable[[Path], Path]  # Gives the unpacked archive the project's own layout, and returns its folder.


def output_of(*command: object, folder: Path = Path()) -> str:
    """Raises OSError with the command's first complaint."""
    done = subprocess.run([str(word) for word in command], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        raise OSError(done.stderr.strip().partition("\n")[0] or f"{command[0]} ended with status {done.returncode}")
    return done.stdout


def download_directly(address: str, file: Path) -> None:
    with urllib.request.urlopen(address, timeout=TIMEOUT_SECONDS) as response, file.open("wb") as out:
        shutil.copyfileobj(response, out)


def download_with_apt(address: str, file: Path) -> None:
    """apt knows the machine's proxy, credentials and lists of mirrors."""
    output_of("/usr/lib/apt/apt-helper", "-o", "APT::Sandbox::User=root", "download-file", address, file)


def debian_mirrors() -> list[str]:
    try:
        listed = output_of("apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI)", "Component: main")
    except OSError:
        return []
    return [mirror for mirror in dict.fromkeys(listed.split()) if "debian" in mirror and "security" not in mirror]


def unchanged(tree: Path) -> Path:
    return tree


def re2_with_tables(tree: Path) -> Path:
    """Debian leaves out RE2's generated tables. RE2's own scripts make them from the package unicode-data."""
    folder = tree / "re2"
    script = re.sub(r"(?m)^from six.*", "", (folder / "unicode.py").read_text())
    (folder / "unicode.py").write_text(re.sub(r"(?m)^_UNICODE_DIR = .*", '_UNICODE_DIR = "/usr/share/unicode"', script))
    for table in ("unicode_casefold", "unicode_groups"):
        (folder / f"{table}.cc").write_text(output_of(sys.executable, "-B", f"make_{table}.py", folder=folder))
    (folder / "perl_groups.cc").write_text(output_of("perl", "make_perl_groups.pl", folder=folder))
    return tree


def origins(name: str, pin: Pin) -> Iterator[Origin]:
    adapt = re2_with_tables if name == "re2" else unchanged
    for mirror in debian_mirrors():
        yield Origin(mirror + pin["debian"]["address"], pin["debian"]["sha256"], download_with_apt, adapt)
    yield Origin(pin["upstream"]["address"], pin["upstream"]["sha256"], download_directly, unchanged)


def unpack(origin: Origin, work: Path) -> Path:
    archive, tree = work / "archive", work / "tree"
    origin.download(origin.address, archive)
    found = hashlib.sha256(archive.read_bytes()).hexdigest()
    if found != origin.sha256:
        raise OSError(f"its SHA-256 is {found}, expected {origin.sha256}")
    tree.mkdir()
    output_of("tar", "-xf", archive, "-C", tree, "--strip-components=1", "--no-same-owner")
    tree = origin.adapt(tree)
    (tree / ".sha256").write_text(found + "\n")
    return tree


def is_current(folder: Path, pin: Pin) -> bool:
    stamp = folder / ".sha256"
    return stamp.is_file() and stamp.read_text().strip() in (pin["upstream"]["sha256"], pin["debian"]["sha256"])


def fetch(name: str, pin: Pin) -> Path:
    folder = CACHE / f"{name}-{pin['version']}"
    if is_current(folder, pin):
        return folder
    print(f"netsplit: fetching the source of {name} {pin['version']}", file=sys.stderr)
    shutil.rmtree(folder, ignore_errors=True)
    failures = ""
    for origin in origins(name, pin):
        try:
            with tempfile.TemporaryDirectory(dir=CACHE, prefix=".") as work:
                unpack(origin, Path(work)).rename(folder)
            return folder
        except (OSError, http.client.HTTPException) as error:
            failures += f"\n  {origin.address}: {error}"
    sys.exit(f"netsplit: could not fetch {name} {pin['version']}; check the network or https_proxy, and try again{failures}")


def main(pins_file: str, names: list[str]) -> None:
    pins: dict[str, Pin] = json.loads(Path(pins_file).read_text())
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / ".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # Checkouts share the cache.
        for name in names:
            if name not in pins:
                sys.exit(f"netsplit: no source is called '{name}'; there are {', '.join(pins)}")
            print(fetch(name, pins[name]))


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2:])
