#!/usr/bin/env python3
"""Prints the manual's page of commands from the program's --help:

    web/toolchain/commands_page.py build/dev/netsplit >web/manual/reference/commands.md
"""
import re
import subprocess
import sys
from collections import Counter
from typing import NamedTuple

HEAD = """# Commands

This page is generated from `netsplit --help`. [Input and exit status](command-line.md) has what all commands share, and
[Output formats](output.md) has their JSON fields.
"""
SHARED_FROM = 8  # An option that so many commands have in the same words is described once.
Option = tuple[str, str]  # how it is written, and what it means


class Help(NamedTuple):
    summary: str
    usage: str
    options: list[Option]
    notes: list[str]


def help_text(program: str, command: str = "") -> str:
    return subprocess.run([program, *command.split(), "--help"], capture_output=True, text=True, check=True).stdout


def parse(text: str) -> Help:
    summary, usage, *lines = re.sub(r"\n {20,}", "  ", text).splitlines()
    rows = [line.strip().partition("  ") for line in lines if line.startswith("  ") and "--help" not in line]
    notes = [line for line in lines if line[:1].strip() and not line.endswith(":")]
    return Help(summary, usage.removeprefix("Usage: "), [(form, meaning.strip()) for form, _, meaning in rows], notes)


def prose(text: str) -> str:
    return re.sub(r"([*|])", r"\\\1", text).replace("<", "&lt;")


def table(options: list[Option]) -> str:
    rows = ["| argument | meaning |", "| --- | --- |"]
    for written, meaning in options:
        form, *conditions = re.split(r" (?=REQUIRED|Excludes:|Needs:)", written)
        sentences = [prose(meaning), *(condition.capitalize() for condition in conditions)]
        if choices := re.search(r":\{(.*)\}", form):
            form = form.replace(choices[0], "")
            sentences.append("One of " + ", ".join(f"`{choice}`" for choice in choices[1].split(",")))
        rows.append(f"| `{form.replace(',', ', ').replace('|', ' or ')}` | {'. '.join(sentences)} |")
    return "\n".join(rows) + "\n"


def section(name: str, command: Help, shared: list[Option], general_notes: list[str]) -> list[str]:
    parts = [f"## netsplit {name}\n", f"{prose(command.summary)}.\n", f"    {command.usage}\n"]
    if own := [option for option in command.options if option not in shared]:
        parts.append(table(own))
    if common := [f"`{option[0].split()[0]}`" for option in command.options if option in shared]:
        parts.append(f"[Shared options](#shared-options): {', '.join(common)}.\n")
    for note in command.notes:
        if note.startswith("Example: "):
            parts.append(f"Example: `{note.removeprefix('Example: ')}`\n")
        elif note not in general_notes:
            parts.append(prose(note) + "\n")
    return parts


def main(program: str) -> None:
    overview = help_text(program)
    names = re.findall(r"^  ([a-z]+(?: [a-z]+)?) +[A-Z]", overview, re.M)
    commands = {name: parse(help_text(program, name)) for name in names}
    uses = Counter(option for command in commands.values() for option in command.options)
    shared = [option for option, count in uses.items() if count >= SHARED_FROM and option[0].startswith("--")]
    parts = [HEAD, "| command | what it does |", "| --- | --- |"]
    parts += [f"| [`{name}`](#netsplit-{name.replace(' ', '-')}) | {prose(commands[name].summary)} |" for name in names]
    parts += ["\n## Shared options\n", table(shared)]
    for name, command in commands.items():
        parts += section(name, command, shared, parse(overview).notes)
    sys.stdout.write("\n".join(parts))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
