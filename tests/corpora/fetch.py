#!/usr/bin/env python3
"""Downloads the public files that some tests read, and checks each against its SHA-256. Files that are already right are kept."""
import argparse
import hashlib
import http.client
import sys
import urllib.request
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
TIMEOUT_SECONDS = 30


class PublicFile(NamedTuple):
    name: str
    origin: str  # REPOSITORY/COMMIT/PATH
    sha256: str
    lines_with: str = ""

    def matches(self, content: bytes) -> bool:
        return hashlib.sha256(content).hexdigest() == self.sha256


def read_list(path: Path) -> list[PublicFile]:
    files, project = [], ""
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        words = line.partition("#")[0].split()
        if line.startswith(" ") and project and len(words) in (3, 4):
            files.append(PublicFile(words[0], f"{project}/{words[1]}", *words[2:]))
        elif len(words) == 3:
            project = "/".join(words[:2])
        elif words:
            sys.exit(f"{path}:{number}: expected REPOSITORY COMMIT LICENCE, or an indented NAME PATH SHA256")
    return files


def download(file: PublicFile, server: str) -> bytes:
    address = f"{server.rstrip('/')}/{file.origin}"
    try:
        with urllib.request.urlopen(address, timeout=TIMEOUT_SECONDS) as response:
            content = b"".join(line for line in response if file.lines_with.encode() in line)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise OSError(f"{address}: {error}") from error
    if not file.matches(content):
        raise OSError(f"{address}: found another SHA-256, expected {file.sha256}")
    return content


def fetch_together(files: list[PublicFile], folder: Path, server: str) -> None:
    """All or nothing: a test is skipped without its subfolder, but fails with half of it."""
    contents = {path: download(file, server) for file in files
                if not ((path := folder / file.name).is_file() and file.matches(path.read_bytes()))}
    for path, content in contents.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, default=HERE.parents[1] / "build/corpora",
                        help="by default build/corpora, where tests/run finds them")
    parser.add_argument("--server", default="https://raw.githubusercontent.com", help="serves REPOSITORY/COMMIT/PATH")
    parser.add_argument("--list", type=Path, default=HERE / "files.txt", help="names the files")
    options = parser.parse_args()
    if not options.list.is_file():
        sys.exit(f"{options.list}: no such file")
    subfolders: dict[str, list[PublicFile]] = {}
    for file in read_list(options.list):
        subfolders.setdefault(file.name.partition("/")[0], []).append(file)
    status = 0
    for name, files in sorted(subfolders.items()):
        try:
            fetch_together(files, options.folder, options.server)
            print(f"{options.folder / name} is complete")
        except OSError as error:
            print(f"{name} was not fetched: {error}", file=sys.stderr)
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
