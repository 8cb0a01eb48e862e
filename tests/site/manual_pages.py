#!/usr/bin/env python3
"""Reads the manual's sources: their pictures, their figures and their released anchors. Needs no build."""
import json
import re
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from urllib.parse import parse_qs

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "web/toolchain"))
import manual  # noqa: E402
from built_in import scenario_files  # noqa: E402

MANUAL = ROOT / manual.MANUAL
PICTURES = ROOT / manual.PICTURES
GUIDES = sorted(page for part in ("learn", "teach", "model", "check") for page in MANUAL.glob(part + "/*.md"))
FAMILIES = sorted(page.with_name("README.md") for page in ROOT.glob("core/protocols/*/reference.md"))
PLACES = manual.places(ROOT)
IMAGE = re.compile(r"!\[([^]]*)\]\(([^)]+)\)")
LARGEST_BYTES = {".png": 80_000, ".gif": 250_000}


def staged(page: Path) -> str:
    return manual.relinked(ROOT, page.relative_to(ROOT).as_posix(), PLACES)


def embedded_scenarios(page: Path) -> list[tuple[dict, bool]]:
    """The scenario of each live figure, and whether the embed asks for that scenario's field `figure`."""
    queries = [parse_qs(query) for query in re.findall(r"\]\(\S+\?embed=1&(\S+)\)", page.read_text())]
    return [(json.loads(scenario_files(ROOT)[query["scenario"][0]].read_text()), query.get("view") == ["figure"])
            for query in queries]


class ManualPages(unittest.TestCase):
    def test_each_guide_has_a_picture(self) -> None:
        self.assertGreaterEqual(len(GUIDES), 30)
        self.assertEqual([page.name for page in GUIDES if "\n<figure>" not in staged(page)], [])

    def test_each_family_opens_with_a_figure_of_its_own_roles(self) -> None:
        self.assertGreaterEqual(len(FAMILIES), 49)
        for page in FAMILIES:
            with self.subTest(page.parent.name):
                self.assertRegex(staged(page), r"\A# .*\n\n<figure><iframe .*\n\n\w")
                roles = re.findall(r"^## Role `(.*)`", page.with_name("reference.md").read_text(), re.M)
                scenario, _ = embedded_scenarios(page)[0]
                self.assertTrue(any(node["role"] in roles for node in scenario["nodes"]))

    def test_each_embedded_scenario_exists_and_has_its_figure(self) -> None:
        for source in PLACES:
            with self.subTest(source):
                for scenario, is_figure in embedded_scenarios(ROOT / source):
                    self.assertTrue("figure" in scenario or not is_figure)

    def test_each_picture_is_shown_described_small_and_made_by_a_scene(self) -> None:
        shown = set()
        for page in [ROOT / "README.md", *(ROOT / source for source in PLACES)]:
            for description, target in IMAGE.findall(page.read_text()):
                self.assertGreater(len(description.split()), 5, target)
                shown.add((page.parent / target).resolve())
        self.assertEqual(shown, set(PICTURES.iterdir()))
        scenes = (ROOT / "tests/browser/pictures/scenes.mjs").read_text().partition("export const scenes")[2]
        self.assertEqual({file.stem for file in shown}, set(re.findall(r"^  (\w+): ", scenes, re.M)))
        for file in shown:
            self.assertLess(file.stat().st_size, LARGEST_BYTES[file.suffix], file)

    def test_a_picture_from_elsewhere_is_refused(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "page.md").write_text("![A photo](photo.png)\n")
            Path(folder, "photo.png").touch()
            with self.assertRaisesRegex(SystemExit, "page.md: shows photo.png, expected a PNG in web/manual/pictures"):
                manual.relinked(Path(folder), "page.md", {"page.md": "page.md"})

    def test_the_readme_opens_with_its_animation_and_shows_whole_output(self) -> None:
        text = (ROOT / "README.md").read_text()
        self.assertRegex(text, r"\A# Netsplit\n\n!\[.*\.gif\)\n")
        outputs = re.findall(r"^```console\n(.*?)^```", text, re.M | re.S)
        self.assertTrue(outputs)
        self.assertNotIn("...", "".join(outputs))

    def test_released_anchors_of_guides_remain(self) -> None:
        for line in Path(__file__).with_name("released_anchors.txt").read_text().splitlines():
            name, *released = line.split()
            text = (MANUAL / name).read_text()
            headings = [re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in re.findall(r"^#+ (.*)", text, re.M)]
            with self.subTest(name):
                self.assertEqual(set(released) - {*headings, *re.findall(r'(?:<a id="|\{#)([\w-]+)', text)}, set())

    def test_the_cpp_examples_are_parts_of_the_program_that_the_install_test_runs(self) -> None:
        program = (ROOT / "tests/install/main.cpp").read_text()
        blocks = re.findall(r"^```cpp\n(.*?)^```", (MANUAL / "reference/cpp.md").read_text(), re.M | re.S)
        self.assertTrue(blocks)
        for block in blocks:
            self.assertTrue(block in program or textwrap.indent(block, "  ") in program, block)


if __name__ == "__main__":
    unittest.main()
