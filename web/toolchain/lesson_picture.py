"""Draws a scenario's nodes for its plain page: one small SVG for each role, so that they wrap on a phone."""
import math
import re
from html import escape
from typing import Any

MAX_DRAWN = 9
MAX_LABEL = 20
COLOURS = ("#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#d55e00", "#0072b2")


def count_of(name: str) -> int:
    """5 for "s1..s5"."""
    ends = re.search(r"(\d+)\.\..*?(\d+)$", name)
    return int(ends[2]) - int(ends[1]) + 1 if ends else 1


def tile(role: str, label: str, count: int, colour: str) -> str:
    drawn = min(count, MAX_DRAWN)
    ring, radius = (0, 20) if drawn == 1 else (16 + 2 * drawn, 18 - drawn)
    angles = (2 * math.pi * (i + 0.5) / drawn for i in range(drawn))
    circles = "".join(f'<circle cx="{ring * math.sin(a):.0f}" cy="{ring * math.cos(a):.0f}" r="{radius}"/>' for a in angles)
    return (f'<svg width="160" height="148" viewBox="-80 -56 160 148" role="img" aria-label="{escape(label)}: {escape(role)}" '
            'fill="currentColor" text-anchor="middle"><rect x="-80" y="-56" width="160" height="148" rx="10" opacity=".06"/>'
            f'<g fill="{colour}">{circles}</g><text y="62" font-size="14">{escape(label)}</text>'
            f'<text y="80" font-size="{12 if len(role) <= MAX_LABEL else 10}" opacity=".75">{escape(role)}</text></svg>')


def picture(scenario: dict[str, Any]) -> str:
    names: dict[str, list[str]] = {}
    for node in scenario.get("nodes", []):
        names.setdefault(node["role"], []).append(node["name"])
    groups = []
    for role, own in names.items():
        count, label = sum(map(count_of, own)), ", ".join(own)
        groups.append((role, label if len(label) <= MAX_LABEL or count == 1 else f"{count} nodes", count))
    compared = scenario.get("compare", {})
    for side in compared.get("protocols", []):
        groups.append((side["role"], side.get("name", side["role"].partition(".")[0]), compared.get("servers", 1)))
    tiles = [tile(*group, COLOURS[i % len(COLOURS)]) for i, group in enumerate(groups)]
    return "\n".join(["<figure>", *tiles, "<figcaption>The nodes of this lesson</figcaption></figure>"]) if tiles else ""
