"""The checks of tests/tidy that other programs make. Which rules are off, and why, is said here and in the files beside this one.

What a program had nothing to say of is kept by its content, in ${XDG_CACHE_HOME:-~/.cache}/netsplit/tidy, and not read again.
Deleting that folder is safe.
"""
import functools
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
KEPT = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "netsplit" / "tidy"
KEPT_DAYS = 30

# clang-tidy reads the C++ files that were added or changed since this commit. It had no findings in the others.
LINTED_AT = "670d35ce"
CLANG_TIDY = "clang-tidy-22"

# Rules of shellcheck that are off:
# SC2016  a variable in single quotes: here that is a script for another shell
# SC2317  a command that is never reached: version 0.9 doesn't see that a function is called when its name is an argument
SHELLCHECK = ["--external-sources", "--source-path=SCRIPTDIR", "--exclude=SC2016,SC2317", "--format=gcc"]


def fingerprint(program: str, arguments: list[str], read: list[str]) -> str:
    """Of all that a program's answer depends on. The program is known by its size and date."""
    seen = os.stat(program)
    told = hashlib.sha256(f"{seen.st_size} {seen.st_mtime_ns} {arguments}".encode())
    for name in read:
        told.update(hashlib.sha256((ROOT / name).read_bytes()).digest())
    return told.hexdigest()


def findings(program: str, arguments: list[str], read: list[str], noise: str = r"$^") -> list[str]:
    """What a program that reads these files says, without noise. Nothing, if it had nothing to say of the same content."""
    path = shutil.which(program)
    if not path:
        return [f"tests/tidy:1: {program} is not installed: run web/toolchain/setup.sh packages"]
    clean = KEPT / fingerprint(path, arguments, read)
    if clean.exists():
        clean.touch()
        return []
    done = subprocess.run([path, *arguments], cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    text = re.sub(r"^([^:\s]+:\d+):\d+:", r"\1:", (done.stdout + done.stderr).replace(f"{ROOT}/", ""), flags=re.M)
    said = [line for line in text.strip().splitlines() if not re.match(noise, line)]
    if said or done.returncode != 0:
        return said or [f"tests/tidy:1: {program} ended with status {done.returncode}"]
    KEPT.mkdir(parents=True, exist_ok=True)
    clean.touch()
    return []


def forget_old_content() -> None:
    for clean in KEPT.glob("*"):
        if time.time() - clean.stat().st_mtime > KEPT_DAYS * 86400:
            clean.unlink(missing_ok=True)


@functools.cache
def npm_packages(*of: str) -> str:
    """Where those of the page, or of "lint", are; the first time they are installed."""
    said = subprocess.run([ROOT / "web/toolchain/setup.sh", "npm", *of], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          text=True, check=False)
    if said.returncode != 0:
        sys.exit("tidy: the npm packages could not be installed")
    return said.stdout.strip()


def is_script(name: str, language: str) -> bool:
    """Whether a file without an ending begins as a script of this language does."""
    if "." in os.path.basename(name):
        return False
    with open(ROOT / name, "rb") as file:
        return re.match(rb"#!.*\b" + language.encode(), file.readline(200)) is not None


def check_shell(all_files: list[str]) -> Iterator[str]:
    scripts = [name for name in all_files if name.endswith((".sh", ".bash")) or is_script(name, "bash")]
    # Any other may source these.
    libraries = [name for name in scripts if name.endswith(".bash") or name.startswith("web/toolchain/")]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for found in pool.map(lambda name: findings("shellcheck", [*SHELLCHECK, name], [name, *libraries]), scripts):
            yield from found


def python_files(all_files: list[str]) -> list[str]:
    return [name for name in all_files if name.endswith(".py") or is_script(name, "python3")]


def check_python(all_files: list[str]) -> Iterator[str]:
    names = python_files(all_files)
    yield from findings("node", ["tests/lint/ruff.mjs", npm_packages("lint"), *names], ["tests/lint/ruff.mjs", *names])


def check_python_types(all_files: list[str]) -> Iterator[str]:
    """Of the sources alone: tests need no types."""
    names = [name for name in python_files(all_files) if not name.startswith("tests/")]
    rules = "tests/lint/mypy.ini"
    options = [f"--config-file={rules}", f"--cache-dir={os.devnull}", "--no-error-summary"]
    yield from findings("mypy", [*options, *names], [rules, *names])


def javascript_files(all_files: list[str]) -> list[str]:
    return [name for name in all_files if name.endswith((".js", ".mjs"))]


def check_javascript(all_files: list[str]) -> Iterator[str]:
    names = javascript_files(all_files)
    rules, form = "tests/lint/eslint.config.mjs", "tests/lint/eslint_lines.mjs"
    eslint = [f"{npm_packages('lint')}/eslint/bin/eslint.js", f"--config={rules}", f"--format=./{form}", "--max-warnings=0"]
    yield from findings("node", [*eslint, *names], [rules, form, *names])


def type_findings(place: str) -> list[tuple[str, str, str]]:
    """File, line and words of each finding of web/toolchain/types/PLACE.json; and each file that it reads, without words."""
    linters = npm_packages("lint")
    packages = {"paths": {"*": [f"{npm_packages()}/*"]}, "typeRoots": [f"{linters}/@types"]}
    with tempfile.NamedTemporaryFile("w", suffix=".json") as project:
        json.dump({"extends": str(ROOT / f"web/toolchain/types/{place}.json"), "compilerOptions": packages}, project)
        project.flush()
        command = [f"{linters}/.bin/tsc", "--project", project.name, "--pretty", "false", "--listFiles"]
        said = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=False).stdout
    found = re.findall(r"^(\S.*)\((\d+),\d+\): error (.*)$", said, re.M)
    return found + [(os.path.relpath(name, ROOT), "", "") for name in re.findall(r"^/.*$", said, re.M)]


def check_javascript_types(all_files: list[str]) -> Iterator[str]:
    """Of the sources alone: tests need no types."""
    found = [one for place in ("page", "worker", "node", "npm") for one in type_findings(place)]
    yield from (f"{name}:{line}: {words}" for name, line, words in found if words)
    for name in set(javascript_files(all_files)) - {name for name, _, _ in found}:
        if not name.startswith("tests/"):
            yield f"{name}:1: web/toolchain/types has no place for it"


def changed_cpp(all_files: list[str]) -> list[str]:
    """Since LINTED_AT; all of them in a clone that lacks that commit."""
    def listed(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)

    before = set(listed("ls-tree", "-r", "--name-only", LINTED_AT).stdout.splitlines())
    changed = set(listed("diff", "--name-only", "--no-renames", LINTED_AT).stdout.splitlines())
    return [name for name in all_files if name.endswith((".h", ".cpp")) and (name in changed or name not in before)]


def dev_bundles() -> dict[str, Path]:
    """For each source, the bundle in which build/dev compiles it."""
    headers = ["--build", "build/dev", "--target", "netsplit_fonts_headers", "netsplit_shaders_header"]
    for command in (["--preset", "dev"], headers):
        subprocess.run(["cmake", *command], cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)
    compiled = [Path(one["file"]) for one in json.loads((ROOT / "build/dev/compile_commands.json").read_text())]
    return {source: bundle for bundle in compiled if "bundles" in bundle.parts
            for source in re.findall(r'^#include "(.*\.cpp)"$', bundle.read_text(), re.M)}


def nearness(one: str, other: str) -> int:
    """How many characters two paths have in common at their start."""
    return next((i for i, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))


def source_that_includes(header: str, sources: list[str]) -> str | None:
    """Of those that include the header directly, the first in the nearest folder."""
    line = f'#include "{header}"'
    users = [name for name in sources if line in text_of(name)]
    return max(users, key=lambda name: nearness(name, header), default=None)


@functools.cache
def text_of(name: str) -> str:
    return (ROOT / name).read_text()


def cpp_findings(unit: str, read: list[str]) -> list[str]:
    """Of a bundle or a source. One that is not compiled natively gets a neighbour's flags, and the page's headers."""
    # Warnings are the compilers' matter. That sources are included is what a bundle is. CHECK(text == "") shows the text.
    is_test = any(name.startswith("tests/") for name in read) or "-tests/" in unit
    off = "-bugprone-suspicious-include" + (",-readability-container-size-empty" if is_test else "")
    imgui = [folder / inside for folder in sorted(KEPT.parent.glob("src/imgui-*")) for inside in ("", "backends")]
    headers = ["/usr/include/SDL2", "/usr/share/emscripten/cache/sysroot/include", *imgui]
    options = ["-p=build/dev", "--quiet", f"--checks={off}", "--extra-arg=-w",
               *(f"--extra-arg=-idirafter{folder}" for folder in headers)]
    return findings(CLANG_TIDY, [*options, unit], [".clang-tidy", *read], r"(?!\S+:\d+: (warning|error): )")


def check_cpp(all_files: list[str]) -> Iterator[str]:
    """The changed files of a bundle are read together, and again when one of them changes."""
    changed = changed_cpp(all_files)
    bundles = dev_bundles() if changed else {}
    sources = [name for name in all_files if name.endswith(".cpp")]
    units: dict[Path, list[str]] = {}
    for name in changed:
        source = name
        if name.endswith(".h"):
            nearest = max(sources, key=lambda other: nearness(other, name))
            source = source_that_includes(name, sources) or nearest
        units.setdefault(bundles.get(source, ROOT / source), []).append(name)

    def read(unit: Path) -> list[str]:
        names = units[unit]
        if "bundles" in unit.parts:
            # clang-tidy takes the flags of the bundle beside it.
            unit = unit.with_name(f"{unit.stem}_changed.cpp")
            unit.write_text("".join(f'#include "{name}"\n' for name in sorted(names, key=lambda name: name.endswith(".cpp"))))
        return cpp_findings(os.path.relpath(unit, ROOT), names)

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        yield from sorted({line for lines in pool.map(read, units) for line in lines})
