#!/usr/bin/env python3
"""Puts the npm package together: npm_package.py OUT CHECKOUT PAGE_FOLDER PROGRAM...

PROGRAM... are the files of the command line program for node. OUT is laid out like web/, so scripts find each other in both.
The manifest is the checkout's package.json, which serves installation from Git, less its build step and paths into build/.
"""
import json
import shutil
import sys
from pathlib import Path


def main(out: Path, checkout: Path, page: Path, *programs: Path) -> None:
    shutil.rmtree(out, ignore_errors=True)
    source = checkout / "web" / "npm"
    shutil.copytree(source, out / "npm", ignore=shutil.ignore_patterns("README.md"))
    shutil.copytree(page, out / "page", ignore=shutil.ignore_patterns("screenshot.png"))
    for folder, files in (("program", programs), ("toolchain", (checkout / "web" / "toolchain" / "serve.mjs",))):
        (out / folder).mkdir()
        for file in files:
            shutil.copyfile(file, out / folder / file.name)
    readme = (source / "README.md").read_text(encoding="utf-8").replace("(index.d.ts)", "(npm/index.d.ts)")
    (out / "README.md").write_text(readme, encoding="utf-8")
    for name in ("LICENSE", "THIRD_PARTY_NOTICES.txt"):
        shutil.copyfile(checkout / name, out / name)
    package = json.loads((checkout / "package.json").read_text(encoding="utf-8").replace("build/npm/", ""))
    del package["files"], package["scripts"]
    package["type"] = "module"
    (out / "package.json").write_text(json.dumps(package, indent=2) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    main(*map(Path, sys.argv[1:]))
