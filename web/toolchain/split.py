#!/usr/bin/env python3
"""Parts a linked program: split.py BINARYEN LINKED.wasm NAMES FIRST.wasm REST.wasm FAMILY...
Writes down what the first view ran: split.py record LINKED.wasm NAMES PROFILE...

LINKED.wasm must still have the names of its functions (--profiling-funcs), and the linker's map must lie beside it as LINKED.map.
FIRST.wasm holds the functions that run before anything else and, as far as it can reach them (reach.py): those whose names are in
NAMES, what of the standard library these call, functions smaller than SMALL bytes (Binaryen keeps one of those that are alike,
whatever their names are), and constant data. All else, and the data in sections called `later`, is REST.wasm. So whatever is new
is in the rest, unless the first view runs it. A call from the first part into the rest goes through a slot of the table, where an
imported function `later.SLOT` stands in until the rest is instantiated with the first part's exports as `first`. Slots that the
first part cannot know of are empty until then. FIRST.wasm.later says which function each stand-in stands for, and
FIRST.wasm.later_data from where to where the data of the rest lies.

For each FAMILY, netsplit-family-FAMILY.wasm beside REST.wasm gets the functions in its namespace that nobody else calls directly.
Imports `family-FAMILY.SLOT` stand in for them, also once the rest is there. Its data is with the rest.

NAMES has a line for each name, without what would make it long: see short_name. A record keeps those in it that there still are.
A PROFILE is what a program wrote that wasm-split instrumented: which of its functions ran.
BINARYEN is a folder with wasm-split and wasm-opt.
"""
import functools
import os
import re
import struct
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path

from reach import Piece, Reach, pieces_of
from wasm_file import (
    CODE,
    CUSTOM,
    DATA_COUNT,
    FUNCTION,
    IMPORT,
    Program,
    Reader,
    data_section,
    element_section,
    mentions,
    module,
    sections,
    with_any_table,
    with_names,
)

FEATURES = ["--enable-exception-handling", "--enable-mutable-globals", "--enable-sign-ext",
            "--enable-nontrapping-float-to-int"]
SMALL = 80  # bytes
RECORDED = 64  # from this size on, because what is small today may have grown tomorrow
HELPER = re.compile(r"(?:[\w:&*<> ]+ )?std::")  # what the standard library makes for whoever calls it
# Through these the catalog leads to all code of a family, so they are in the first part only when they ran, however small they
# are. Each has a type of its own, which makes it unlike any other; not so what Binaryen shares among them.
WAY_IN = re.compile(r"(?!byn\$).* netsplit::make_(draft|request)<[^$]*>\(\)$")
# They run before anything else.
AT_ONCE = re.compile(r"^(_GLOBAL__sub_I|__cxx_global|__wasm_|__original_main|main$|emscripten_|__em)")


@functools.cache
def short_name(name: str) -> str:
    """Without parameters, and of a template's arguments only the namespaces of ours, which tell one family from another.
    A function without a name of its own, whose number changes easily, goes with the one that it stands in."""
    name = re.sub(r"^byn\$mgfn-shared\$|(?:_\d+|\.\d+)$", "", name)  # Binaryen tells apart so what has the same name.
    name = name.replace("(anonymous namespace)", "{anonymous}").replace("->", "")
    name = re.sub(r"operator *[<>]=?[<>]?", "operator{order}", name)
    plain, depth, begin = "", 0, 0
    for at, letter in enumerate(name):
        if letter == "<" and (depth := depth + 1) == 1:
            begin = at
        elif letter == ">" and (depth := max(0, depth - 1)) == 0:
            plain += "<" + " ".join(sorted(set(re.findall(r"\bnetsplit::([a-z]\w*)::", name[begin:at])))) + ">"
        elif depth == 0:
            plain += letter
    return re.sub(r"\([^()]*\)( const)?", "", re.sub(r"::(\$_\d+|'lambda).*", "", plain)).strip()


def read_names(path: str) -> set[str]:
    with open(path, encoding="utf-8") as lines:
        return {line.rstrip("\n") for line in lines if not line.startswith("#")}


def linked_program(path: str) -> Program:
    program = Program(path)
    if len(program.names) != len(program.bodies):
        sys.exit(f"{path} has no names of functions")
    return program


def is_small(program: Program, index: int, size: int) -> bool:
    return len(program.bodies[index]) < size and not WAY_IN.match(program.names[index])


def record(linked: str, names_path: str, *profiles: str) -> None:
    program = linked_program(linked)
    ran: set[int] = set()
    for path in profiles:
        with open(path, "rb") as source:
            profile = source.read()
        times = struct.unpack(f"<{len(program.bodies)}I", profile[8:])  # After a hash of the program; 0: it never ran.
        ran |= {program.imported + i for i, time in enumerate(times) if time}
    found = {short_name(program.names[index]) for index in ran if not is_small(program, index, RECORDED)}
    if os.path.exists(names_path):  # No two recordings see quite the same.
        found |= read_names(names_path) & {short_name(name) for name in program.names.values()}
    with open(names_path, "w", encoding="utf-8") as out:
        out.write("# What the first view of the page runs, and what somebody first does in it. Recorded:\n"
                  "# NETSPLIT_RECORD=1 node --test tests/browser/parts.test.mjs\n")
        out.write("".join(name + "\n" for name in sorted(found)))


def first_functions(program: Program, pieces: list[Piece], wanted: set[str]) -> set[int]:
    ran = {index for index, name in program.names.items() if short_name(name) in wanted}
    # With the helpers that they call: how a sort or a table that grows goes on is a matter of how much there is.
    unread = list(ran)
    while unread:
        for called in mentions(program.bodies[unread.pop()]).calls - ran:
            if called in program.names and HELPER.match(short_name(program.names[called])):
                ran.add(called)
                unread.append(called)

    def is_there(index: int) -> bool:
        return index in ran or is_small(program, index, SMALL)

    at_once = {index for index, name in program.names.items() if AT_ONCE.search(name)}
    return Reach(program, pieces, at_once | set(filter(is_there, program.exported)), is_there).functions


# What every family is asked, also about a run without any of its roles (core/protocols/catalog.h, family.h).
ASKED_OF_ALL = ("::tell_doubts(", "::errands_of<", "::passes_on(", "::naming_of(")


def family_functions(program: Program, later: set[int], namespace: str) -> set[int]:
    """Of functions that are alike Binaryen keeps one, under any of their names. So what is small, or what others call, stays."""
    own = {index for index in later if f"netsplit::{namespace}::" in program.names[index] and not is_small(program, index, SMALL)}
    unread = [index for index in program.bodies if f"netsplit::{namespace}::" not in program.names[index]
              and not program.names[index].startswith("byn$")]
    unread += [index for index in own if any(hook in program.names[index] for hook in ASKED_OF_ALL)]
    seen = set(unread)
    while unread:
        for called in mentions(program.bodies[unread.pop()]).calls - seen:
            seen.add(called)
            if called in program.bodies:
                unread.append(called)
    return own - seen


def wasm_split(binaryen: str, whole: Path, moved: set[int], outputs: tuple[Path, Path], *options: str) -> None:
    listed = whole.with_suffix(".moved")
    listed.write_text("".join(f"f{index}\n" for index in sorted(moved)), encoding="ascii")
    subprocess.run([os.path.join(binaryen, "wasm-split"), whole, *FEATURES, f"--split-funcs=@{listed}",
                    "--import-namespace=first", *options, "-o1", outputs[0], "-o2", outputs[1]], check=True)


def spans_of(pieces: Iterable[Piece]) -> list[tuple[int, int]]:
    spans: list[tuple[int, int]] = []
    for piece in pieces:
        begin = spans.pop()[0] if spans and spans[-1][1] == piece.begin else piece.begin
        spans.append((begin, piece.end))
    return spans


def without(memory: bytearray, spans: list[tuple[int, int]]) -> list[tuple[int, bytes]]:
    """Segments for all else. A few zeros compress better than the head of another segment."""
    left = bytearray(memory)
    for begin, end in spans:
        left[begin:end] = bytes(end - begin)
    return [(found.start(), found[0]) for found in re.finditer(rb"[^\0]+(?:\0{1,512}[^\0]+)*", bytes(left))]


def split(binaryen: str, linked: str, names_path: str, first_path: str, rest_path: str, *families: str) -> None:
    program = linked_program(linked)
    pieces = pieces_of(os.path.splitext(linked)[0] + ".map", program.memory)
    later = set(program.bodies) - first_functions(program, pieces, read_names(names_path))

    with tempfile.TemporaryDirectory() as folder:
        whole, common, first_code, rest_code = (Path(folder, f"{name}.wasm") for name in ("in", "common", "first", "rest"))
        # Names that no program minds, whatever it does with letters that C++ likes.
        whole.write_bytes(with_names(program.parts, {index: f"f{index}" for index in program.bodies}))
        for number, family in enumerate(families):
            own, part = family_functions(program, later, family), Path(rest_path).with_name(f"netsplit-family-{family}.wasm")
            later -= own
            wasm_split(binaryen, whole, own, (common, part), f"--placeholder-namespace=family-{family}",
                       f"--export-prefix=&{number}.", "-g")
            # Each further cut makes the table longer.
            part.write_bytes(module((kind, with_any_table(data) if kind == IMPORT else data)
                                    for kind, data in sections(part.read_bytes()) if kind != CUSTOM))
            common.replace(whole)
        wasm_split(binaryen, whole, later, (first_code, rest_code), "--placeholder-namespace=later", "--export-prefix=%",
                   "--placeholdermap")
        stands_for = [line.split(":") for line in Path(f"{first_code}.placeholders").read_text(encoding="ascii").split()]
        rest = sections(rest_code.read_bytes())
        if (found := Reader(dict(rest)[FUNCTION]).number()) != len(later):
            sys.exit(f"wasm-split moved {found} functions, not {len(later)}")

        # What may be left out is decided by the first part as it now is, with all of its functions.
        first = Program(str(first_code))
        reach = Reach(first, pieces, first.bodies, lambda _: True)
        moved = spans_of(piece for piece in pieces if piece not in reach.data)
        unknown = {int(slot) for slot, _ in stands_for} - reach.slots
        anew = dict([data_section(without(program.memory, moved)),
                     element_section({slot: index for slot, index in first.table.items() if slot not in unknown})])
        first_code.write_bytes(module((kind, anew.get(kind, data)) for kind, data in first.parts if kind != DATA_COUNT))
        subprocess.run([os.path.join(binaryen, "wasm-opt"), first_code, *FEATURES, "--remove-unused-module-elements",
                        "-o", first_path], check=True)

    rest.insert([kind for kind, _ in rest].index(CODE) + 1,
                data_section([(begin, bytes(program.memory[begin:end])) for begin, end in moved]))
    Path(rest_path).write_bytes(module(rest))
    Path(first_path + ".later").write_text("".join(f"{slot} {program.names[int(name[1:])]}\n" for slot, name in stands_for
                                                   if int(slot) not in unknown), encoding="utf-8")
    Path(first_path + ".later_data").write_text("".join(f"{begin} {end}\n" for begin, end in moved), encoding="ascii")


if __name__ == "__main__":
    if len(sys.argv) >= 5 and sys.argv[1] == "record":
        record(*sys.argv[2:])
    elif len(sys.argv) >= 6:
        split(*sys.argv[1:])
    else:
        sys.exit(__doc__)
