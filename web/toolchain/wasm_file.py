"""Reads and writes what split.py needs of a WebAssembly module."""
import struct
import sys
from collections.abc import Iterable
from typing import NamedTuple

Section = tuple[int, bytes]  # its id and what is in it

CUSTOM, IMPORT, FUNCTION, EXPORT, ELEMENT, CODE, DATA, DATA_COUNT = 0, 2, 3, 7, 9, 10, 11, 12
NAMES_OF_FUNCTIONS = 1


class Reader:
    def __init__(self, data: bytes, at: int = 0) -> None:
        self.data, self.at = data, at

    def byte(self) -> int:
        self.at += 1
        return self.data[self.at - 1]

    def number(self) -> int:
        value = shift = 0
        while True:
            byte = self.byte()
            value |= (byte & 0x7F) << shift
            shift += 7
            if byte < 0x80:
                return value

    def signed(self) -> int:
        begin = self.at
        value = self.number()
        return value - (1 << 7 * (self.at - begin)) if self.data[self.at - 1] & 0x40 else value

    def place(self) -> int:
        """The head of a segment of data, or of slots of the table."""
        if self.number() != 0 or self.byte() != 0x41:  # i32.const
            sys.exit("a segment is not at a fixed place")
        value = self.signed()
        self.byte()
        return value

    def bytes(self, size: int) -> bytes:
        self.at += size
        return self.data[self.at - size:self.at]

    def text(self) -> str:
        return self.bytes(self.number()).decode()

    def limits(self) -> None:
        if self.number() & 1:
            self.number()
        self.number()


def number(value: int) -> bytes:
    out = bytearray()
    while True:
        out.append(value & 0x7F | (0x80 if value > 0x7F else 0))
        value >>= 7
        if not value:
            return bytes(out)


def place(value: int) -> bytes:
    """What Reader.place reads."""
    digits = number(value)
    if digits[-1] & 0x40:  # It would be taken for the sign.
        digits = digits[:-1] + bytes([digits[-1] | 0x80, 0])
    return b"\0\x41" + digits + b"\x0b"


def text(value: str) -> bytes:
    return number(len(value.encode())) + value.encode()


def sections(wasm: bytes) -> list[Section]:
    if wasm[:8] != b"\0asm\1\0\0\0":
        sys.exit("this is no WebAssembly module")
    reader = Reader(wasm, 8)
    found = []
    while reader.at < len(wasm):
        kind = reader.byte()
        found.append((kind, reader.bytes(reader.number())))
    return found


def module(parts: Iterable[Section]) -> bytes:
    return b"\0asm\1\0\0\0" + b"".join(bytes([kind]) + number(len(data)) + data for kind, data in parts)


def is_named(part: Section, name: str) -> bool:
    return part[0] == CUSTOM and Reader(part[1]).text() == name


def imports_of(payload: bytes) -> list[tuple[bytes, int, bytes]]:
    """Of each its two names as they are written, its kind, and its type."""
    reader, found = Reader(payload), []
    for _ in range(reader.number()):
        begin = reader.at
        reader.text(), reader.text()
        names, kind = payload[begin:reader.at], reader.byte()
        begin = reader.at
        if kind == 0:
            reader.number()
        elif kind == 1:
            reader.byte()
            reader.limits()
        elif kind == 2:
            reader.limits()
        elif kind == 3:
            reader.bytes(2)
        else:
            reader.byte(), reader.number()
        found.append((names, kind, payload[begin:reader.at]))
    return found


def imported_functions(payload: bytes) -> int:
    return sum(kind == 0 for _, kind, _ in imports_of(payload))


def with_any_table(payload: bytes) -> bytes:
    """The same imports, but a table may have any size."""
    found = imports_of(payload)
    return number(len(found)) + b"".join(
        names + bytes([kind]) + (of_type[:1] + b"\0\0" if kind == 1 else of_type) for names, kind, of_type in found)


def names_of(parts: Iterable[Section], what: int) -> dict[int, str]:
    """{index: name} out of the name section."""
    for part in parts:
        if not is_named(part, "name"):
            continue
        reader = Reader(part[1])
        reader.text()
        while reader.at < len(part[1]):
            kind, size = reader.byte(), reader.number()
            if kind == what:
                return {reader.number(): reader.text() for _ in range(reader.number())}
            reader.bytes(size)
    return {}


def with_names(parts: list[Section], names: dict[int, str]) -> bytes:
    """The module with these names of functions instead of its own."""
    table = number(len(names)) + b"".join(number(index) + text(name) for index, name in sorted(names.items()))
    section = text("name") + bytes([NAMES_OF_FUNCTIONS]) + number(len(table)) + table
    return module([part for part in parts if not is_named(part, "name")] + [(CUSTOM, section)])


def data_section(segments: list[tuple[int, bytes]]) -> Section:
    return DATA, number(len(segments)) + b"".join(place(at) + number(len(data)) + data for at, data in segments)


def element_section(table: dict[int, int]) -> Section:
    runs: list[tuple[int, list[int]]] = []
    for slot, function in sorted(table.items()):
        if slot - 1 not in table:
            runs.append((slot, []))
        runs[-1][1].append(function)
    return ELEMENT, number(len(runs)) + b"".join(
        place(slot) + number(len(functions)) + b"".join(map(number, functions)) for slot, functions in runs)


class Mentions(NamedTuple):
    """What stands in a function's code."""
    calls: set[int]
    values: set[int]  # constants of 32 bits, and the halves of longer ones
    summands: set[int]  # those that are added to something, or are the offset of a load or a store


# Instructions by what follows them: nothing, or one number.
BARE = {0x00, 0x01, 0x05, 0x0B, 0x0F, 0x19, 0x1A, 0x1B, *range(0x45, 0xC5)}
WITH_NUMBER = {0x02, 0x03, 0x04, 0x06, 0x07, 0x08, 0x09, 0x0C, 0x0D, 0x18, *range(0x20, 0x25), 0x3F, 0x40}


def mentions(body: bytes) -> Mentions:
    found, reader = Mentions(set(), set(), set()), Reader(body)
    for _ in range(2 * reader.number()):  # its locals
        reader.number()
    while reader.at < len(body):
        code = reader.byte()
        if code in BARE:
            continue
        if code in WITH_NUMBER:
            reader.number()
        elif code == 0x41:  # i32.const
            value = reader.signed()
            if body[reader.at] in (0x6A, 0x6B):  # i32.add, i32.sub
                found.summands.add(abs(value))
            else:
                found.values.add(value)
        elif 0x28 <= code <= 0x3E:  # loads and stores
            reader.number()
            found.summands.add(reader.number())
        elif code == 0x10:  # call
            found.calls.add(reader.number())
        elif code == 0x42:  # i64.const: a string_view may be one
            found.values.update(divmod(reader.signed() % 2**64, 2**32))
        elif code in (0x43, 0x44):  # f32.const, f64.const
            found.values.update(value for value, in struct.iter_unpack("<I", reader.bytes(4 if code == 0x43 else 8)))
        elif code in (0x0E, 0x11):  # br_table, call_indirect
            for _ in range(reader.number() + 1 if code == 0x0E else 2):
                reader.number()
        elif code != 0xFC or reader.number() > 7:  # conversions that saturate
            sys.exit(f"an instruction is not known: {code:#x}")
    return found


class Program:
    """A module: its sections, its functions by their indices, its table, and its memory as it is at the start."""

    def __init__(self, path: str) -> None:
        with open(path, "rb") as source:
            self.parts = sections(source.read())
        self.imported = imported_functions(dict(self.parts)[IMPORT])
        reader, count = self.list_in(CODE)
        self.bodies = {self.imported + i: reader.bytes(reader.number()) for i in range(count)}
        names = names_of(self.parts, NAMES_OF_FUNCTIONS)
        self.names = {index: names[index] for index in self.bodies if index in names}
        reader, count = self.list_in(EXPORT)
        exports = [(reader.text(), reader.byte(), reader.number()) for _ in range(count)]
        self.exported = {index for _, kind, index in exports if kind == 0}
        self.table: dict[int, int] = {}
        reader, count = self.list_in(ELEMENT)
        for _ in range(count):
            slot = reader.place()
            self.table.update({slot + i: reader.number() for i in range(reader.number())})
        reader, count = self.list_in(DATA)
        segments = [(reader.place(), reader.bytes(reader.number())) for _ in range(count)]
        self.memory = bytearray(max(at + len(data) for at, data in segments))
        for at, data in segments:
            self.memory[at:at + len(data)] = data

    def list_in(self, kind: int) -> tuple[Reader, int]:
        reader = Reader(dict(self.parts)[kind])
        return reader, reader.number()
