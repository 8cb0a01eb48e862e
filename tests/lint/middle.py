#!/usr/bin/env python3
"""The middle names no family: tests/lint/middle.py [FOLDER...] runs this check of tests/tidy alone.

The middle is all of core/ outside core/protocols/<family>/, and the C++ and JavaScript of web/. The check reads the names of
families, roles, messages, timers, notes and claims from the families' sources, and reports:

- an #include of a family's header, and a use of its namespace;
- a string that is the name of a family or role, or that contains one unmistakably ("raft/figure_8", "kv.client", "Kafka");
- a string that is a label. A label of one ordinary word ("failed") counts only where code compares it with a record's label.

Names that a contract declares (`kv`, `queue`, "kv.request") belong to everybody. A finding may stand with the comment
`// tidy: allow family, because REASON`, on its own line or at the end of a line of the statement.
"""
import bisect
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROTOCOLS = "core/protocols/"
PARTS = PROTOCOLS + "parts/"

# Names of families, and labels of several words, that the middle also uses as ordinary English.
ORDINARY = {"cache", "chain", "lock", "snapshot", "no answer", "out of memory", "turned away"}
# PromQL is a library below the families. Its messages, and those of its command, say whose language and files these are.
PROMQL_FOLDERS = ("core/promql/", "core/cli/")

COMMENT = r"//[^\n]*|/\*.*?\*/"
QUOTED = r'"(?P<double>(?:\\.|[^"\\\n])*)"'
CPP_TOKEN = re.compile(rf'{COMMENT}|R"(?P<fence>[^(\s"]*)\((?P<raw>.*?)\)(?P=fence)"|{QUOTED}|'
                       r"(?<![0-9A-Za-z])'(?:\\.|[^'\\\n])+'", re.S)
JS_TOKEN = re.compile(rf"{COMMENT}|{QUOTED}|'(?P<single>(?:\\.|[^'\\\n])*)'|`(?P<raw>(?:\\.|[^`\\])*)`|"
                      r"(?<=[(,=:] )/(?:\\.|[^/\\\n])+/|(?<=\()/(?:\\.|[^/\\\n])+/", re.S)
# A Label, the kName of a message, or the kNames from which a template takes its kName.
LABEL = re.compile(r'\bLabel \w+\{\s*("[^"]+")|\bkName =([^;]*);|\bkNames\{([^;]*);\s*static constexpr \S+ kName\b')
READS_LABELS = re.compile(r"\blabel(->|\.|\(\)\.)name\b")
STATEMENT_END = re.compile(r"(?:;|\{|\},?) *\n")  # a row of a table counts as a statement
ALLOWED = re.compile(r"//\s*tidy: allow family, because \S")


@dataclass
class Names:
    """What the middle must not say. The dictionaries map a name to the folder under core/protocols that declares it."""
    families: list[str]
    contracts: set[str]  # also the names of families, roles and glyphs
    roles: dict[str, str]
    labels: dict[str, str]
    part_labels: set[str]
    proper_names: dict[str, str]  # "Kafka"
    contract_namespaces: set[str]
    part_namespaces: set[str]


def labels_in(text: str) -> set[str]:
    return {label for found in LABEL.findall(text) for label in re.findall(r'"([^"]+)"', "".join(found))}


def names_in(sources: dict[str, str], families: list[str]) -> Names:
    def text_under(*folders: str) -> str:
        return "\n".join(text for name, text in sources.items() if name.startswith(folders))

    def namespaces(text: str) -> set[str]:
        return set(re.findall(r"^namespace netsplit::(\w+)", text, re.M))

    shared, parts = text_under("core/base/", "core/sim/", "core/contracts/", "core/checkers/"), text_under(PARTS)
    names = Names(families, namespaces(shared), {}, dict.fromkeys(labels_in(parts), "parts"), labels_in(parts), {},
                  namespaces(shared), namespaces(parts))
    for family in families:
        text = text_under(f"{PROTOCOLS}{family}/")
        names.contracts.update(re.findall(r'\.contract = "(\w+)"', text))
        names.labels.update(dict.fromkeys(labels_in(text), family))
        for role in re.findall(r'(?:RoleEntry\{\s*\.name = |_entry<\w+>\()"([^"]+)"', text):
            names.roles[role] = family
        for word in re.findall(r"\b[A-Z][a-zA-Z]+", " ".join(re.findall(r'\.title =\s*"([^"]+)"', text))):
            if word.lower().startswith(family) and not word.isupper() and word.lower() not in ORDINARY:
                names.proper_names[word] = family
    for label in labels_in(shared):
        names.labels.pop(label, None)
    return names


def named_by(string: str, names: Names, in_parts: bool, compared: bool) -> str | None:
    """What of a family the string names. `compared`: the code around it looks at the labels of records."""
    if string in names.contracts | ORDINARY or (in_parts and string in names.part_labels):
        return None
    if string in names.families:
        return f"the family {string}"
    if string in names.roles:
        return f"the role {string}"
    if string in names.labels and (compared or not re.fullmatch(r"[a-z]+", string)):
        return f'the label "{string}" of {names.labels[string]}'
    for word in re.findall(r"(?<![\w./-])\w+(?:[./]\w+)*", string):
        folder, slash, _ = word.partition("/")
        if word in names.roles and not word.isalpha():
            return f"the role {word}"
        if slash and folder in names.families and folder not in names.contracts:
            return f"the family {folder}, in {word}"
        if word in names.proper_names and not in_parts:
            return f"the family {names.proper_names[word]}, as {word}"
    return None


def findings_in(name: str, text: str, names: Names) -> Iterator[str]:
    if name.startswith(PROMQL_FOLDERS):
        text = re.sub(r"\bPrometheus\b", "PromQL", text)
    tokens = CPP_TOKEN if name.endswith((".h", ".cpp")) else JS_TOKEN
    code = tokens.sub(lambda token: re.sub(r"[^\n]", " ", token[0]), text)
    in_parts = name.startswith(PARTS)
    reads_labels = READS_LABELS.search(code) is not None
    ends = [0, *(end.end() for end in STATEMENT_END.finditer(code)), len(code)]

    def statement(at: int) -> slice:
        """From the line after the one on which the previous statement ends, to the end of this statement's last line."""
        index = bisect.bisect_right(ends, at)
        return slice(ends[index - 1], ends[index])

    found: list[tuple[int, str]] = []
    for token in tokens.finditer(text):
        string = token["double"] or token["raw"] or token.groupdict().get("single")
        if not string:
            continue
        if header := re.match(rf"{PROTOCOLS}(\w+)/", string):
            if header[1] in names.families:
                found.append((token.start(), f"includes the family {header[1]}"))
            continue
        compared = reads_labels and string in names.labels and \
            re.search(r"\blabel\b|\bconstexpr\b.*\bstring_view\b", code[statement(token.start())]) is not None
        if what := named_by(string, names, in_parts, compared):
            found.append((token.start(), f"names {what}"))
    own = set(names.families) - names.contract_namespaces - (names.part_namespaces if in_parts else set())
    for use in re.finditer(r"\b(\w+)::|\bnamespace (?:netsplit::)?(\w+)", code):
        if (use[1] or use[2]) in own:
            found.append((use.start(), f"uses the namespace of the family {use[1] or use[2]}"))
    for at, what in sorted(found):
        if not ALLOWED.search(text[statement(at)]):
            yield f"{name}:{text.count(chr(10), 0, at) + 1}: {what}; that belongs in its family.cpp or in a contract"


def check_middle(all_files: list[str]) -> Iterator[str]:
    """A family can be added or removed without a change outside its folder."""
    families = re.findall(r"^FAMILY\((\w+)\)", (ROOT / PROTOCOLS / "families.def").read_text(), re.M)
    sources = {name: (ROOT / name).read_text() for name in all_files
               if name.startswith(("core/", "web/")) and name.endswith((".h", ".cpp", ".js", ".mjs"))}
    names = names_in(sources, families)
    for kind, read in (("family", families), ("role", names.roles), ("label", names.labels)):
        if not read:
            yield f"tests/lint/middle.py:1: found no {kind} in {PROTOCOLS}, so the check would pass whatever the middle says"
    folders = tuple(f"{PROTOCOLS}{family}/" for family in families)
    for name, text in sources.items():
        if not name.startswith(folders):
            yield from findings_in(name, text, names)


def main() -> None:
    listed = subprocess.check_output(["git", "ls-files", "-co", "--exclude-standard"], cwd=ROOT, text=True)
    all_files = [name for name in listed.splitlines() if (ROOT / name).is_file()]
    found = [line for line in check_middle(all_files) if line.startswith(tuple(sys.argv[1:]) or "")]
    print(*found, f"{len(found)} findings", sep="\n")
    sys.exit(1 if found else 0)


if __name__ == "__main__":
    main()
