"""What a part of a program can reach, found as a conservative collector of garbage does: each number in its code, and each word
of the data that it reaches, may be an address or a slot of the table. Code can't read what it has no address of.

An optimiser makes one constant of the two in `table[i - 3]`, which then lies beside the table. So a constant that is added to
something reaches all that is NEAR it, and tables of `switch`, where the distance can be any, count as reached.
"""
import bisect
import re
import struct
import sys
from collections.abc import Callable, Iterable
from typing import NamedTuple

from wasm_file import Program, mentions

NEAR = 1024  # bytes: a letter as the index of pairs of words
NEAR_TEXT = 128
DATA_OF_THE_REST = "later"
# Address, size, and a section of the program or, further right, what an object has put into it.
LINE = re.compile(r" *([0-9a-f]+) +[0-9a-f]+ +([0-9a-f]+) ( {8})?(\S.*)")
MERGED_TEXTS = "<internal>"
WITHOUT_ADDRESSES = re.compile(MERGED_TEXTS + r"|fonts_embedded\.")


class Piece(NamedTuple):
    """A variable, a constant, or a text up to its zero."""
    begin: int
    end: int
    section: str
    name: str


def pieces_of(map_path: str, memory: bytearray) -> list[Piece]:
    """Out of the linker's map, in the order of their addresses."""
    with open(map_path, encoding="utf-8", errors="replace") as source:
        lines = source.read().partition(" DATA\n")[2].splitlines()
    pieces, section = [], ""
    for line in filter(None, map(LINE.fullmatch, lines)):
        begin, size, name = int(line[1], 16), int(line[2], 16), line[4]
        if not line[3]:
            section = name
        elif name.startswith(MERGED_TEXTS):
            texts = re.finditer(rb"[^\0]*\0", memory[begin:begin + size] + b"\0")
            pieces += [Piece(begin + t.start(), begin + min(t.end(), size), section, name) for t in texts if t.start() < size]
        elif size and section != ".bss":
            pieces.append(Piece(begin, begin + size, section, name))
    if not pieces or any(pieces[i - 1].end > pieces[i].begin for i in range(1, len(pieces))):
        sys.exit(f"{map_path} is not a map as LLD 14 writes it")
    return pieces


class Reach:
    """From these functions on, and through those of which `is_there` holds."""

    def __init__(self, program: Program, pieces: list[Piece], functions: Iterable[int],
                 is_there: Callable[[int], bool]) -> None:
        self.program, self.pieces, self.is_there = program, pieces, is_there
        self.ends = [piece.end for piece in pieces]
        self.functions = set(functions)
        self.data = {piece for piece in pieces if piece.section != ".rodata" or ".Lswitch.table" in piece.name}
        self.data -= {piece for piece in pieces if piece.section == DATA_OF_THE_REST}
        self.slots: set[int] = set()
        self.unread: list[int | Piece] = [*self.functions, *self.data]
        while self.unread:
            item = self.unread.pop()
            if isinstance(item, int):
                self.read_code(item)
            elif not WITHOUT_ADDRESSES.search(item.name):
                words = program.memory[item.begin + -item.begin % 4:item.end]
                for word, in struct.iter_unpack("<I", words + bytes(-len(words) % 4)):
                    self.value(word)

    def read_code(self, function: int) -> None:
        found = mentions(self.program.bodies[function])
        for called in found.calls:
            self.function(called)
        for value in found.values:
            self.value(value)
        for value in found.summands:
            self.address(value, NEAR, NEAR_TEXT)

    def function(self, index: int) -> None:
        if index in self.program.bodies and index not in self.functions and self.is_there(index):
            self.functions.add(index)
            self.unread.append(index)

    def value(self, value: int) -> None:
        if value in self.program.table:
            self.slots.add(value)
            self.function(self.program.table[value])
        self.address(value, 0, 0)

    def address(self, address: int, near: int, near_text: int) -> None:
        for at in range(bisect.bisect_left(self.ends, address - near), len(self.pieces)):
            piece = self.pieces[at]
            if piece.begin > address + near:
                break
            # An array may be known by its end alone. Behind a text's end is its zero.
            is_text = piece.name.startswith(MERGED_TEXTS)
            hit = piece.begin - near_text <= address < piece.end + near_text if is_text else True
            if hit and piece not in self.data and piece.section != DATA_OF_THE_REST:
                self.data.add(piece)
                self.unread.append(piece)
