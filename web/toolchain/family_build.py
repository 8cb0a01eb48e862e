#!/usr/bin/env python3
"""Works out what the tests of one family are built from: family_build.py FAMILY OUT_FOLDER

It writes two files. families.def has the families that those tests include, or whose roles they or their scenarios name.
sources.txt has the sources of the engine, of those families and of the tests, and the sources of every header that they reach.
"""
import functools
import re
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Built whole, so that ccache shares their bundles with the full build.
ENGINE = ("core/base/", "core/sim/", "core/contracts/", "core/text/", "core/checkers/", "core/protocols/parts/", "core/scenario/")
# The name of a function, or the class of a method, where a line that is not indented declares or defines it.
FUNCTION = re.compile(r"^(?=[\w\[])(?:[^\n=(]*?[ &*])?(\w+)(?:(?:<[^\n(]*>)?::[^\s(]+)?\(", re.M)
CLASS = re.compile(r"^(?:class|struct) (\w+)[^;\n]*\{", re.M)


@functools.cache
def text_of(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8", errors="replace") if (ROOT / name).is_file() else ""


@functools.cache
def files_in(folder: str, pattern: str = "*.cpp") -> list[str]:
    return sorted(path.relative_to(ROOT).as_posix() for path in (ROOT / folder).rglob(pattern))


@functools.cache
def all_families() -> list[str]:
    return re.findall(r"^FAMILY\((\w+)\)", text_of("core/protocols/families.def"), re.M)


@functools.cache
def family_by_role() -> dict[str, str]:
    return {role: family for family in all_families()
            for role in re.findall(r"^## Role `(.+?)`", text_of(f"core/protocols/{family}/reference.md"), re.M)}


@functools.cache
def functions_in(name: str) -> set[str]:
    return set(FUNCTION.findall(re.sub(r"^namespace \{$.*?^\}  // namespace$", "", text_of(name), flags=re.M | re.S)))


def sources_of(header: str) -> Iterator[str]:
    """The source of the same name, and any other in or below the header's folder that defines what it declares."""
    declared = functions_in(header) | set(CLASS.findall(text_of(header)))
    for source in files_in(header.rpartition("/")[0]):
        if re.match(r"tests/.*_test\.cpp", source):
            continue
        # A family can define what the engine declares, but not within its own namespace.
        if family_of(source) != family_of(header) and "\nnamespace netsplit {" not in text_of(source):
            continue
        if source == header.removesuffix(".h") + ".cpp" or declared & functions_in(source):
            yield source


@functools.cache
def family_of(name: str) -> str | None:
    found = re.match(r"\w+/protocols/(\w+)/", name)
    return found[1] if found and found[1] in all_families() else None


def families_named_in(text: str) -> set[str]:
    """Roles without a dot are ordinary words, which count only in quotes or after `role:`."""
    words = re.findall(r'\b\w+\.\w+|(?<=")\w+(?=\\?")|(?<=role: )\w+\b(?!\.)', text)
    return {family_by_role()[word] for word in words if word in family_by_role()}


def scenarios_named_in(text: str) -> Iterator[str]:
    """A test may put a scenario's name together, or go through all scenarios."""
    strings = set(re.findall(r'(?<=")[\w/]+(?=["{.])', text.replace("/scenarios/", "").replace("scenarios/", "")))
    for file in files_in("scenarios", "*.json"):
        topic, _, stem = file.removeprefix("scenarios/").removesuffix(".json").partition("/")
        if {f"{topic}/{stem}", f"{topic}/"} & strings or ": embedded_scenarios()" in text:
            yield file


@functools.cache
def needs_of(name: str) -> set[str]:
    """The files without which this one does not compile, link or run."""
    text = text_of(name)
    needs = set(re.findall(r'^#include "((?:core|tests)/.+?)"', text, re.M))
    if name.endswith(".h"):
        needs.update(sources_of(name))
    families = [family_of(name)] if name.startswith("core/") else [*families_named_in(text)]
    if family_of(name):  # The family that a contract is named after has its client library.
        families += re.findall(r"= (\w+)::kContract\b", text)
    if name.startswith("tests/") and family_of(name):
        needs.update(scenarios_named_in(text))
    return needs.union(*(files_in(f"core/protocols/{family}") for family in families if family))


def plan(family: str) -> tuple[list[str], list[str]]:
    """The families, in the order of families.def, and the sources."""
    new = {name for folder in (*ENGINE, f"core/protocols/{family}") for name in files_in(folder)}
    new.update(files_in(f"tests/protocols/{family}", "*.*"))
    reached: set[str] = set()
    while new:
        reached |= new
        new = {needed for name in new for needed in needs_of(name)} - reached
    families = {family_of(name) for name in reached if name.startswith("core/")}
    return [each for each in all_families() if each in families], sorted(name for name in reached if name.endswith(".cpp"))


def write_if_changed(file: Path, lines: list[str]) -> None:
    text = "".join(line + "\n" for line in lines)
    if not file.exists() or file.read_text(encoding="utf-8") != text:
        file.write_text(text, encoding="utf-8")


def main(family: str, out: Path) -> None:
    if family not in all_families():
        sys.exit(f"found the family '{family}', expected one of {', '.join(all_families())}")
    families, sources = plan(family)
    out.mkdir(parents=True, exist_ok=True)
    write_if_changed(out / "families.def", [f"FAMILY({each})" for each in families])
    write_if_changed(out / "sources.txt", sources)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], Path(sys.argv[2]))
