#!/usr/bin/env python3
"""Gives every command every kind of file with secrets in it, and searches its output, its written files and their links.

    planted_secrets.py NETSPLIT

discovery.py finds the commands, and samples.py has the files. Only `drill --fix` may repeat a secret.
"""
import base64
import random
import re
import sys
import zlib

from discovery import REFUSED, THOROUGH, Case, Program
from samples import SAMPLES

MORE_CASES, DAMAGED_CASES = 200, 100
# A value of YAML, JSON or a .properties file.
VALUE = re.compile(r'(?:(?<=: )|(?<=\[)|(?<=, )|(?<=\w=))(?:"(?:\\.|[^"\\])*"(?!:)|[\w./-]+(?=[,}\]]|$))', re.M)
MISPLACED = '"postgres://app:walnutMisplaced@db/shop"'


def everything_in(result):
    """With the links unpacked, of which a report may show only the beginning."""
    text = "\n".join([result.out, result.err, *result.written.values()])
    for link in re.findall(r"#[a-z]+\d\.([\w-]+)", text):
        packed = base64.urlsafe_b64decode(link + "A" * (-len(link) % 4))
        text += "\n" + zlib.decompressobj(-15).decompress(packed).decode("latin-1")
    return text


def leaks(case, result):
    if result.status not in (0, 1, 2, 3):
        yield f"{case}: status {result.status}: {result.err[-300:]}"
    if found := sorted(set(re.findall(r"(?i)walnut\w*", everything_in(result)))):
        yield f"{case}: {' '.join(found)}"


def blind_spots(program):
    """The search must find the harmless name of each sample, in the place where its secrets would come out."""
    for sample in SAMPLES:
        for number, case in enumerate(program.readers_of(sample)):
            result = program.run(case)
            if result.status == REFUSED:
                yield f"{case}: the sample is refused: {result.err[-300:]}"
            elif number == 0 and "hazel" not in everything_in(result).lower():
                yield f"{case}: the harmless name is missing, so a secret might be missed too"


def leaks_in_errors(program):
    """A secret in the place of any value is not repeated by the error that it causes."""
    def first_case(sample):
        return next(program.readers_of(sample), Case(program.commands["link"], sample))

    for case in (first_case(sample) for sample in SAMPLES if not sample.readers):
        yield from leaks(case, program.run(case))
    places = [(sample, value) for sample in SAMPLES if sample.readers and not sample.made_by and "scenario" not in sample.kind
              for value in VALUE.finditer(program.files_of(sample)[sample.words[-1]])]
    for sample, value in places if THOROUGH else random.Random(1).sample(places, DAMAGED_CASES):
        case, text = first_case(sample), value.string
        damaged = text[:value.start()] + MISPLACED + text[value.end():]
        result = program.call(case.arguments(), {**program.files_of(sample), sample.words[-1]: damaged})
        # Where it is accepted, it is the name of something.
        if result.status not in (0, 1, 3):
            yield from leaks(f"{case}, with a secret after {text[:value.start()][-30:]!r}", result)


def faults_in_written_files(program):
    """A patch quotes the user's lines as they are, and exported tests pass without the secrets."""
    files = {name: text for sample in SAMPLES for name, text in sample.files}
    drill = ["drill", "--seeds", "1", "--jobs", "1"]
    for name in ("unended.yaml", "flow.yaml"):
        yield from leaks(f"drill {name}", program.call([*drill, name, "--format", "json"], files))
    slow_files = ["mesh.yaml", "rules.yaml"] if THOROUGH else []
    patch = program.call([*drill, "app.yaml", *slow_files, "--fix", "-"], files).out
    if "walnut" not in patch or re.search("redacted|not kept", patch):
        yield f"drill --fix does not quote the files as they are: {patch}"
    for name in ("rules.yaml", "rule_object.yaml"):
        exported = program.call(["alerts", name, "--export-tests", "cases.yaml"], files)
        yield from leaks(f"alerts {name} --export-tests", exported)
        tested = program.call(["promql", "test", "cases.yaml"], {**files, **exported.written})
        if tested.status != 0:
            yield f"the tests that were exported from {name} do not pass: {tested.out[-300:]}{tested.err}"


def main(path):
    program = Program(path)
    problems = [*blind_spots(program), *leaks_in_errors(program), *faults_in_written_files(program)]
    cases = dict.fromkeys(program.cases(MORE_CASES, problems))
    for case in cases:
        if "--fix" not in case.form:
            problems += leaks(case, program.run(case))
    print(f"{len(cases)} cases of {len(program.commands)} commands and {len(program.kinds)} kinds of files")
    return "\n".join(problems) or 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
