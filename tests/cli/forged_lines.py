#!/usr/bin/env python3
"""Gives every command files whose names and titles have a line break and control characters, and reads what it prints.

    forged_lines.py NETSPLIT

Such a text must not pass for a line of the program, nor steer the terminal. discovery.py finds the commands.
"""
import re
import sys

from discovery import REFUSED, Program
from samples import SAMPLES

MORE_CASES = 40
HOSTILE = r"hazel\nZZ\u001b[1m\u202e"  # As long as the shortest field allows.
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u202a-\u202e]")
FOR_PEOPLE = {"text", "transcript", "markdown", "postmortem"}
MAY_BREAK_LINES = {"csv", "postmortem"}  # In HTML a line break is a space.


def faults(case, result):
    words = case.arguments()
    form = words[words.index("--format") + 1] if "--format" in words and "--show" not in words else ""
    if result.status not in (0, 1, 2, 3):
        yield f"{case}: status {result.status}: {result.err[-300:]}"
    if forged := re.search(r"^[^\w\n]*ZZ.*", ("" if form in MAY_BREAK_LINES else result.out) + result.err, re.M):
        yield f"{case}: a text became a line of its own: {forged[0][:300]!r}"
    # Data that goes to a pipe stays as it is.
    if steered := next(filter(CONTROL.search, ((result.out if form in FOR_PEOPLE else "") + result.err).split("\n")), None):
        yield f"{case}: control characters reach the terminal: {steered[:300]!r}"


def main(path):
    program = Program(path, lambda text: text.replace("hazel_", HOSTILE))
    problems = [f"{case}: the sample is refused: {program.run(case).err}"
                for sample in SAMPLES for case in program.readers_of(sample) if program.run(case).status == REFUSED]
    for case in dict.fromkeys(program.cases(MORE_CASES, problems)):
        problems += faults(case, program.run(case))
    return "\n".join(problems) or 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
