#!/usr/bin/env python3
"""Respells scenarios, and checks that every command gives the same answer for each spelling.

    spellings.py NETSPLIT [WORD]     only the cases with this word in their name

It takes a sample of the built-in scenarios, of generated systems and of designs for challenges. NETSPLIT_THOROUGH takes more.
tests/edit/spelling_test.cpp does the same for the drawing.
"""
import copy
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from random import Random

import yaml

sys.path.extend(str(Path(__file__).resolve().parents[2] / folder) for folder in (".", "planted", "search/challenge"))
from designs import FOLDER, WINNERS, design
from sample import THOROUGH, sample
from systems import Unsuitable, draw_system

FOLDERS = [Path(__file__).resolve().parents[3] / folder for folder in ("scenarios", "core/scenario/archive/superseded")]
# Fields of a machine, with what they are when they are left out.
SHARED_FIELDS = {("cpu", "cores"): 1, ("clock", "offset"): "0s", ("clock", "drift_ppm"): 0, ("region",): "", ("rack",): ""}
LISTS_OF_NODES = {"node", "nodes", "from", "to", "servers", "members", "backends"}
TITLES = ['Say "hi"', "back\\slash \\n", "{} $& %s", "a: b # c", "Zürich ✓", '", "nodes": [']
# These repeat the author's text, or say where to change it.
SPELLED_FIELDS = {"link", "settings", "lines", "command", "scenario", "title"}


class Dumper(yaml.SafeDumper):
    """PyYAML follows YAML 1.1, in which 09 is a text. Scenarios follow 1.2, in which that needs quotes."""


Dumper.add_implicit_resolver("tag:yaml.org,2002:float", re.compile(r"^[-+]?[0-9.]+([eE][-+]?[0-9]+)?$"), list("-+.0123456789"))


def out_of_defaults(scenario, _):
    for name, value in scenario.pop("defaults", {}).items():
        for entry in scenario["nodes"]:
            if isinstance(value, dict):
                entry[name] = {**value, **entry.get(name, {})}
            elif name != "zone" or "zones" not in entry:
                entry.setdefault(name, value)


def into_defaults(scenario, random):
    out_of_defaults(scenario, random)
    for (*outer, name), usual in SHARED_FIELDS.items():
        def holder(entry, outer=outer):
            return entry.setdefault(outer[0], {}) if outer else entry
        values = [holder(entry).pop(name, usual) for entry in scenario["nodes"]]
        shared = random.choice([value for value in values if value != usual] or [usual])
        if shared != usual:
            holder(scenario.setdefault("defaults", {}))[name] = shared
        for entry, value in zip(scenario["nodes"], values, strict=True):
            if value != shared:
                holder(entry)[name] = value


def groups_expanded(scenario, _):
    groups = scenario.get("groups", {})

    def members(names):
        listed = names if isinstance(names, list) else [names]
        return [one for name in listed for one in (members(groups[name]) if isinstance(name, str) and name in groups else [name])]

    def expand(value):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
            if key in LISTS_OF_NODES and members(inner) not in (inner, [inner]):
                value[key] = members(inner)
            else:
                expand(inner)
    expand([entry.get("config") for entry in scenario["nodes"]] + scenario.get("faults", []))


def awkward_title(scenario, random):
    scenario["title"] = random.choice(TITLES)


def spellings(scenario, random):
    """One with values moved into `defaults`, and one with all moved out of it. Either may be YAML."""
    as_yaml = random.randrange(2)
    for number, move in enumerate((into_defaults, out_of_defaults)):
        other = copy.deepcopy(scenario)
        # The nodes that "compare" makes can only inherit.
        for change in (awkward_title,) if "compare" in other else (move, groups_expanded, awkward_title):
            change(other, random)
        if number == as_yaml:
            yield ".yaml", yaml.dump(other, Dumper=Dumper, sort_keys=False, allow_unicode=True)
        else:
            yield ".json", json.dumps(other)


def without_spelling(value):
    if isinstance(value, dict):
        return {key: without_spelling(inner) for key, inner in value.items() if key not in SPELLED_FIELDS}
    return [without_spelling(inner) for inner in value] if isinstance(value, list) else value


def answer(words, suffix, text):
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / f"system{suffix}"
        file.write_text(text)
        done = subprocess.run([sys.argv[1], *(file if word == "FILE" else word for word in words), "--format", "json"],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1, 2, 3), done.stderr
    return {"status": done.returncode, "answer": without_spelling(json.loads(done.stdout)) if done.stdout else done.stderr}


def first_difference(one, other, place=""):
    if isinstance(one, dict) and isinstance(other, dict) and one.keys() == other.keys():
        return next(first_difference(one[key], other[key], f"{place}/{key}") for key in one if one[key] != other[key])
    if isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        return next(first_difference(a, b, f"{place}/{i}") for i, (a, b) in enumerate(zip(one, other, strict=True)) if a != b)
    return f"{place}: {str(one)[:300]} against {str(other)[:300]}"


RUN = ["run", "FILE", "--allow-code"]
WHY = ["why", "FILE", "--allow-code"]
CURE = ["cure", "FILE", "--allow-code", "--seeds", "1", "--jobs", "1"]
CAPACITY = ["capacity", "FILE", "--events", "0"]


def built_in_cases():
    files = sorted((file for folder in FOLDERS for file in folder.glob("*/*.json")), key=lambda file: file.parts[-2:])
    scenarios = {f"{file.parent.name}/{file.stem}": json.loads(file.read_text()) for file in files}
    for name in sample(list(scenarios), 12):
        yield name, scenarios[name], [RUN]
    # The searches take seconds, so they get the scenarios that have something to move and that are meant to go wrong.
    movable = [name for name, one in scenarios.items() if one.get("expect", {}).get("broken") and
               ("defaults" in one or "groups" in one or
                any({"cpu", "clock", "region"} & entry.keys() for entry in one.get("nodes", [])))]
    for name in Random(1).sample(movable, 24 if THOROUGH else 2):
        yield name, scenarios[name], [WHY, CURE]


def generated_cases():
    for seed in range(8 if THOROUGH else 1):
        random = Random(seed)
        while True:
            try:
                scenario = draw_system(random, [], []).scenario(10)
                break
            except Unsuitable:
                continue
        yield f"generated system {seed}", scenario, [RUN, CAPACITY]
        victim = random.choice([entry for entry in scenario["nodes"] if entry["role"] == "service"])
        slowed = {**scenario, "faults": [{"at": "3s", "do": "slow", "node": victim["name"], "factor": 20}]}
        yield f"generated system {seed}, slowed", slowed, [WHY, CURE] if THOROUGH else [WHY]


def design_cases():
    winners = [(challenge, level, winners[0]) for challenge, levels in WINNERS.items() for level, winners in enumerate(levels, 1)]
    for challenge, level, winner in sample(winners, 1):
        words = ["challenge", str(FOLDER / f"{challenge}.json"), "--design", "FILE", "--level", str(level), "--seeds", "1"]
        yield f"{challenge}, level {level}", {"version": 2, "nodes": design(challenge, **winner)}, [words]


def main():
    counts = Counter()
    for name, scenario, commands in (*built_in_cases(), *generated_cases(), *design_cases()):
        if len(sys.argv) > 2 and sys.argv[2] not in name:
            continue
        others = list(spellings(scenario, Random(name)))
        for words in commands:
            expected = answer(words, ".json", json.dumps(scenario))
            assert expected["status"] != 2, f"{name}: {expected}"
            for suffix, text in others:
                found = answer(words, suffix, text)
                counts["same" if found == expected else "different"] += 1
                if found != expected:
                    print(f"{name}, {words[0]}, as {suffix}: {first_difference(expected, found)}", flush=True)
    print(f"{counts['same']} answers are the same, {counts['different']} differ")
    return 1 if counts["different"] or not counts["same"] else 0


if __name__ == "__main__":
    sys.exit(main())
