#!/usr/bin/env python3
"""Chooses a sample of cases, as sample.h does for C++. As a program: sample.py FEW keeps so many lines of its input."""
import os
import random
import sys
from collections.abc import Sequence
from typing import TypeVar

THOROUGH = bool(os.environ.get("NETSPLIT_THOROUGH") or os.environ.get("NETSPLIT_RECORD"))
Item = TypeVar("Item")


def sample(items: Sequence[Item], few: int) -> list[Item]:
    """All of them in the long pass, and otherwise `few`, in their order. NETSPLIT_SAMPLE_SEED draws others."""
    if THOROUGH or few >= len(items):
        return list(items)
    chance = random.Random(os.environ.get("NETSPLIT_SAMPLE_SEED", "1"))
    return [items[index] for index in sorted(chance.sample(range(len(items)), few))]


if __name__ == "__main__":
    sys.stdout.writelines(sample(sys.stdin.readlines(), int(sys.argv[1])))
