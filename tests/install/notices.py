#!/usr/bin/env python3
"""THIRD_PARTY_NOTICES.txt names all that is built into a program, and each package carries it and LICENSE.

    notices.py [PACKAGE...]     a folder, a .zip, a .tar.gz or a .tgz
"""
import json
import re
import sys
import tarfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Only Sucrase's own command line and its hook for Node.js use these.
SUCRASE_TOOLS = ("any-promise", "commander", "fdir", "mz", "object-assign", "picomatch", "pirates", "thenify", "tinyglobby")
NOT_SHIPPED = ("wqy microhei", "catch2", "valijson", "esbuild", "@esbuild/", *SUCRASE_TOOLS)
TITLES = {"fmt": "{fmt}"}


def dependencies():
    """As the build names them: pinned sources with their versions, fonts and npm packages."""
    toolchain = ROOT / "web/toolchain"
    sources = json.loads((toolchain / "sources.json").read_text())
    fonts = re.findall(r" fonts-([a-z-]+)", (toolchain / "prerequisites.txt").read_text())
    locked = json.loads((toolchain / "npm/package-lock.json").read_text())["packages"]
    assert sources and fonts and locked
    names = [f"{TITLES.get(name, name)} {pin['version']}" for name, pin in sources.items()]
    names += [name.replace("-", " ") for name in fonts] + [path.removeprefix("node_modules/") for path in locked if path]
    return [name for name in names if not name.startswith(NOT_SHIPPED)]


def licence_files(package):
    """The contents of the package's files whose names say that they hold licences."""
    wanted = re.compile(r"(LICENSE|licenses\.txt|THIRD_PARTY_NOTICES\.txt|copyright)$").search
    if package.is_dir():
        return [path.read_bytes() for path in package.rglob("*") if wanted(path.name)]
    if package.suffix == ".zip":
        with zipfile.ZipFile(package) as packed:
            return [packed.read(name) for name in packed.namelist() if wanted(name)]
    with tarfile.open(package) as packed:
        return [packed.extractfile(member).read() for member in packed if wanted(member.name)]


def problems(packages):
    notices = (ROOT / "THIRD_PARTY_NOTICES.txt").read_text(encoding="utf-8").lower()
    for name in dependencies():
        if name.lower() not in notices:
            yield f"THIRD_PARTY_NOTICES.txt lacks {name}"
    for package in packages:
        found = licence_files(package)
        for name in ("LICENSE", "THIRD_PARTY_NOTICES.txt"):
            if not any((ROOT / name).read_bytes() in text for text in found):
                yield f"{package} lacks {name}"


if __name__ == "__main__":
    sys.exit("\n".join(problems(map(Path, sys.argv[1:]))) or 0)
