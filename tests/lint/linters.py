"""The checks of tests/tidy that other programs make. Which rules are off, and why, is said here and in the files beside this one.

What a program had nothing to say of is kept by its content, in ${XDG_CACHE_HOME:-~/.cache}/netsplit/tidy, and not read again.
Deleting that folder is safe.
"""
import functools
import hashlib
import json
import math
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from . import changes

ROOT = Path(__file__).resolve().parents[2]
KEPT = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "netsplit" / "tidy"
KEPT_DAYS = 30

CLANG_TIDY = "clang-tidy-22"
CLANG_TIDY_NOISE = r"(?!\S+:\d+: (warning|error): )"
# Seconds of processor time. With the batches that are under way when it is spent, that is about three minutes on two cores.
CLANG_TIDY_BUDGET = 300
LEFT_OUT_LIST = "build/not-linted.txt"
# Most of clang-tidy's time goes into the headers that sources share, so it reads up to this many together.
BATCH = 10
# Its rules for using-declarations, namespace aliases and conditions look only at the main file.
NEEDS_OWN_RUN = re.compile(r"^(using \w*::|\s*namespace \w+ =|#\s*if)", re.M)
NEEDS_MPI = re.compile(r"^#include <mpi\.h>", re.M)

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
    found = [one for place in ("page", "worker", "node", "npm", "manual", "script") for one in type_findings(place)]
    yield from (f"{name}:{line}: {words}" for name, line, words in found if words)
    for name in set(javascript_files(all_files)) - {name for name, _, _ in found}:
        if not name.startswith("tests/"):
            yield f"{name}:1: web/toolchain/types has no place for it"


class LeftOut(str):
    """Among a check's findings: what it did not look at. The check then counts as skipped, unless it fails."""


def check_workflows(all_files: list[str]) -> Iterator[str]:
    """Debian 12 has no package of actionlint, so setup.sh cannot install it."""
    names = [name for name in all_files if name.startswith(".github/workflows/")]
    if shutil.which("actionlint"):
        yield from findings("actionlint", ["-oneline", *names], names)
    else:
        yield LeftOut("actionlint is not on the PATH")


class CompileUnit(NamedTuple):
    file: str  # Sources that share it have no names in common.
    flags: list[str]  # macros and include paths


def compile_units() -> dict[str, CompileUnit]:
    """For each source of build/dev. clang-tidy cannot read that build's precompiled headers."""
    headers = ["--build", "build/dev", "--target", "netsplit_fonts_headers", "netsplit_shaders_header"]
    for command in (["--preset", "dev"], headers):
        subprocess.run(["cmake", *command], cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)
    units = {}
    for unit in json.loads((ROOT / "build/dev/compile_commands.json").read_text()):
        file = Path(unit["file"])
        words = shlex.split(unit["command"].replace("-isystem ", "-isystem").replace(str(ROOT), "."))
        bundled = re.findall(r'^#include "(.*\.cpp)"$', file.read_text(), re.M) if "bundles" in file.parts else []
        flags = [word for word in words if word.startswith(("-D", "-U", "-I", "-isystem", "-idirafter", "-std="))]
        units |= dict.fromkeys(bundled or [os.path.relpath(file, ROOT)], CompileUnit(str(file), flags))
    return units


def nearness(one: str, other: str) -> int:
    """How many characters two paths have in common at their start."""
    return next((i for i, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))


def clang_tidy_options(name: str, flags: list[str]) -> list[str]:
    # CHECK(text == "") shows the text, and CHECK_FALSE combines flags of an enum.
    off_in_tests = "-readability-container-size-empty,-clang-analyzer-optin.core.EnumCastOutOfRange"
    checks = [f"--checks={off_in_tests}"] if name.startswith("tests/") else []
    language = "-xc++-header" if name.endswith(".h") else "-xc++"
    # For the sources that only the page compiles.
    page_headers = "-idirafter/usr/share/emscripten/cache/sysroot/include"
    # Paths through the standard library take most of the analyser's time, and it reports nothing there.
    analyser = ["-Xclang", "-analyzer-config", "-Xclang", "c++-stdlib-inlining=false,max-nodes=75000"]
    return ["--quiet", "--config-file=.clang-tidy", *checks, name, "--", language, "-w", *flags, page_headers, *analyser]


def clean_mark(name: str, flags: list[str]) -> Path:
    """Exists if clang-tidy had nothing to say of this content."""
    return KEPT / fingerprint(shutil.which(CLANG_TIDY) or "", clang_tidy_options(name, flags), [".clang-tidy", name])


def cpp_findings(names: list[str], flags: list[str]) -> list[str]:
    """Of one source or header, or of several sources of one CompileUnit."""
    options = clang_tidy_options(names[0], flags)
    if len(names) == 1:
        return findings(CLANG_TIDY, options, [".clang-tidy", *names], CLANG_TIDY_NOISE)
    marks = [clean_mark(name, flags) for name in names]
    # The path analyser ignores included sources, unless the main file has this name.
    with tempfile.NamedTemporaryFile("w", prefix="UnifiedSource", suffix=".cpp") as batch:
        batch.writelines(f'#include "{ROOT / name}"  // NOLINT(bugprone-suspicious-include)\n' for name in names)
        batch.flush()
        options[options.index(names[0])] = batch.name
        found = findings(CLANG_TIDY, options, [], CLANG_TIDY_NOISE)
    for mark in [] if found else marks:
        mark.touch()
    return found


def analyser_finds_planted_faults() -> bool:
    """In a source that it reads alone, and in each of a batch."""
    with tempfile.TemporaryDirectory() as folder:
        sources = [Path(folder, "core", f"{name}.cpp") for name in ("first", "second")]
        sources[0].parent.mkdir()
        for source in sources:
            source.write_text(f"int {source.stem}(const int* numbers) {{ return numbers == nullptr ? *numbers : 0; }}\n")
        names = [str(source) for source in sources]
        return all(sum("NullDereference" in line for line in cpp_findings(names[:count], [])) == count for count in (1, 2))


def check_cpp(all_files: list[str], since: str | None = None, everything: bool = False) -> Iterator[str]:
    sources = [name for name in all_files if name.endswith((".h", ".cpp"))]
    changed = sources if everything else changes.changed_files(ROOT, sources, since)
    if not analyser_finds_planted_faults():
        yield f"tests/tidy:1: {CLANG_TIDY} is missing, or does not find a null pointer that is followed"
        return
    units = compile_units() if changed else {}
    # Without MPI, CMake leaves out the source that needs its header.
    changed = [name for name in changed if name in units or not NEEDS_MPI.search((ROOT / name).read_text())]

    @functools.cache
    def flags_of(name: str) -> list[str]:
        """A header, and a source that is not compiled natively, gets its nearest neighbour's flags."""
        return units[name if name in units else max(units, key=lambda source: nearness(source, name))].flags

    groups: dict[str, list[str]] = {}
    for name in changed:
        if (mark := clean_mark(name, flags_of(name))).exists():
            mark.touch()
            continue
        alone = name not in units or NEEDS_OWN_RUN.search((ROOT / name).read_text())
        groups.setdefault(name if alone else units[name].file, []).append(name)
    batches = [names[i:i + BATCH] for names in groups.values() for i in range(0, len(names), BATCH)]
    batches.sort(key=lambda names: changed.index(names[0]))
    # The sources of a bundle are only known to compile together in the bundle's order.
    batches = [sorted(names) for names in batches]
    found, left_out = changes.lint_within(math.inf if since or everything else CLANG_TIDY_BUDGET, batches,
                                          lambda names: cpp_findings(names, flags_of(names[0])))
    yield from found
    if left_out:
        (ROOT / LEFT_OUT_LIST).write_text("".join(f"{name}\n" for name in left_out))
        yield LeftOut(f"clang-tidy had no time for {len(left_out)} of {len(changed)} changed files; {LEFT_OUT_LIST} names them. "
                      "Run tests/tidy cpp again to go on, or add --since COMMIT")
