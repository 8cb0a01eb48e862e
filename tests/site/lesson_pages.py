#!/usr/bin/env python3
"""Lays out the site around a dummy program, and reads its plain pages of lessons. Needs no build."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import parse_qs, unquote, urlsplit

ROOT = Path(__file__).resolve().parents[2]
MARKUP = '<script>"a" & \'b\'</script>'


class Page(HTMLParser):
    def __init__(self, path: Path) -> None:
        super().__init__()
        self.path = path
        self.tags: list[tuple[str, dict[str, str]]] = []
        self.text = ""
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.append((tag, {name: value or "" for name, value in attrs}))

    def handle_data(self, data: str) -> None:
        self.text += data

    def meta(self, name: str) -> str:
        return next(a["content"] for tag, a in self.tags if tag == "meta" and name in a.values())

    def addresses(self) -> list[str]:
        return [a["href"] for _, a in self.tags if "href" in a]

    def targets(self) -> set[Path]:
        return {(self.path.parent / unquote(urlsplit(address).path)).resolve() for address in self.addresses()}


class LessonPages(unittest.TestCase):
    site: Path
    lessons: dict[str, dict]

    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(tempfile.mkdtemp()).resolve()
        cls.addClassCleanup(shutil.rmtree, folder)
        for name in ("core", "web", "LICENSE", "THIRD_PARTY_NOTICES.txt"):
            (folder / name).symlink_to(ROOT / name)
        shutil.copytree(ROOT / "scenarios", folder / "scenarios")
        (folder / "scenarios/raft/a&b #1.json").write_text(json.dumps({
            "title": MARKUP, "summary": MARKUP, "lesson": {"teaches": [MARKUP, "what *this* and `that` mean"]},
            "gallery": {"paths": [{"path": "beginning", "chapter": MARKUP, "order": 0}]}}))
        (folder / "manual").mkdir()
        for name in ("netsplit.js", "netsplit.wasm", "manual/index.html"):
            (folder / name).touch()
        (folder / "minify").write_text("#!/bin/sh\nexec cat\n")
        (folder / "minify").chmod(0o700)
        cls.site = folder / "site"
        subprocess.run([sys.executable, ROOT / "web/toolchain/page.py", cls.site, folder, folder, folder / "minify"], check=True,
                       env={**os.environ, "NETSPLIT_SITE_URL": "https://example.org/netsplit"})
        files = [*folder.glob("scenarios/*/*.json"), *folder.glob("core/scenario/archive/superseded/*/*.json")]
        scenarios = {f"{p.parent.name}/{p.stem}": json.loads(p.read_bytes()) for p in files}
        cls.lessons = {name: scenario for name, scenario in scenarios.items() if "lesson" in scenario}

    def page(self, name: str) -> Page:
        return Page(self.site / f"lessons/{name}.html")

    def test_each_lesson_has_a_page_that_leads_into_the_playground(self) -> None:
        listed = self.page("index").targets()
        self.assertGreater(len(self.lessons), 300)
        for name, scenario in self.lessons.items():
            if name.endswith("_cured") and name.removesuffix("_cured") in self.lessons:
                self.assertFalse((self.site / f"lessons/{name}.html").exists())
                continue
            with self.subTest(name):
                page = self.page(name)
                self.assertEqual(page.path in listed, "superseded_by" not in scenario.get("gallery", {}))
                self.assertEqual(page.meta("og:title"), scenario["title"])
                for tag in ("description", "og:description"):
                    self.assertEqual(page.meta(tag), scenario["summary"])
                self.assertEqual(page.meta("og:image"), "https://example.org/netsplit/screenshot.png")
                self.assertIn(self.site / "manual/index.html", page.targets())
                tags = dict(page.tags)
                if "figure" in scenario:
                    self.assertEqual(tags["img"]["src"], f"../../stills/{name}.early.light.svg")
                    self.assertEqual(tags["source"]["srcset"], f"../../stills/{name}.early.dark.svg")
                self.assertEqual("svg" in tags, "figure" not in scenario and ("nodes" in scenario or "compare" in scenario))
                self.assertNotRegex(page.text, r"\*\*|`|\| ---")
                self.assertIn(scenario["title"], page.text)
                self.assertIn(scenario["summary"], page.text)
                self.assertIn({"scenario": [name]}, [parse_qs(urlsplit(address).query) for address in page.addresses()])

    def test_a_lesson_in_two_parts_has_the_aims_and_minutes_of_both(self) -> None:
        parts = [self.lessons[name]["lesson"] for name in ("cdn/stampede", "cdn/stampede_cured")]
        text = self.page("cdn/stampede").text
        for part in parts:
            self.assertIn(part["teaches"][0], text)
        self.assertIn(f"About {sum(part['minutes'] for part in parts)} minutes", text)

    def test_a_page_shows_the_nodes_and_the_text_up_to_the_first_question(self) -> None:
        page = self.page("tour/consensus")
        first, asking, later = self.lessons["tour/consensus"]["lesson"]["steps"][:3]
        self.assertEqual([tag for tag, _ in self.page("raft/leader_crash").tags].count("circle"), 7)
        opening = first["text"].replace("*", "")[:30]
        self.assertIn("s1..s5", self.page("raft/leader_crash").text)
        for shown in (opening, asking["question"]["ask"], asking["question"]["choices"][0]["text"]):
            self.assertIn(shown, page.text)
        for hidden in (asking["question"]["explain"][:30], later["title"]):
            self.assertNotIn(hidden, page.text)
        self.assertTrue((self.site / "screenshot.png").is_file())

    def test_markup_is_shown_as_text(self) -> None:
        text = self.page("raft/a&b #1").text
        self.assertEqual(text.count(MARKUP), 5)
        self.assertIn("what this and that mean", text)

    def test_pages_obey_their_policy_and_link_only_to_files_of_the_site(self) -> None:
        for path in self.site.glob("lessons/**/*.html"):
            with self.subTest(path.name):
                page = Page(path)
                self.assertTrue(page.meta("Content-Security-Policy").startswith("default-src 'none'"))
                for tag, attributes in page.tags:
                    self.assertNotIn(tag, ("script", "style"))
                    self.assertFalse([name for name in attributes if name == "style" or name.startswith("on")])
                for address in page.addresses():
                    self.assertFalse(urlsplit(address).scheme or address.startswith("/"), address)
                for target in page.targets():
                    self.assertTrue(target.is_file() and target.is_relative_to(self.site), target)

    def test_the_first_page_leads_to_the_tour_and_the_index_which_begins_with_it(self) -> None:
        first = Page(self.site / "index.html").addresses()
        self.assertIn("lessons/index.html", first)
        tour = next(address for address in first if address.startswith("?scenario=")).removeprefix("?scenario=")
        self.assertTrue(tour.startswith("tour/"))
        self.assertEqual(next(a for a in self.page("index").addresses() if not a.startswith("..")), tour + ".html")

    def test_the_service_worker_keeps_none_of_them(self) -> None:
        worker = (self.site / "sw.js").read_text(encoding="utf-8")
        self.assertIn('"scenarios/cdn/stampede.json"', worker)
        self.assertNotIn('"lessons/', worker)


if __name__ == "__main__":
    unittest.main()
