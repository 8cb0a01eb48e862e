#!/usr/bin/env python3
"""fetch.py against a server on this machine."""
import hashlib
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from fetch import HERE, read_list
from local_server import served


class FetchTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.work = Path(folder.name)
        self.out, self.project = self.work / "out", self.work / "some/project/1234"
        self.project.mkdir(parents=True)
        for name, text in {"a": "span\n", "b": "span\n", "c": "log\nspan\n"}.items():
            (self.project / name).write_text(text)
        digest = hashlib.sha256(b"span\n").hexdigest()
        (self.work / "list").write_text(f"some/project 1234 MIT\n one/a a {digest}\n one/b b {digest}\n two/c c {digest} span\n")

    def fetch(self) -> subprocess.CompletedProcess[str]:
        with served(self.work) as address:
            return subprocess.run([HERE / "fetch.py", self.out, "--server", address, "--list", self.work / "list"],
                                  env=os.environ | {"no_proxy": "127.0.0.1"}, capture_output=True, text=True, check=False)

    def assert_leaves_out_one(self, reason: str) -> None:
        done = self.fetch()
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, rf"\Aone was not fetched: .*/1234/b: .*{reason}.*\n\Z")
        self.assertEqual([path.name for path in self.out.iterdir()], ["two"])

    def test_fetches_only_what_is_missing_or_damaged(self) -> None:
        self.assertEqual(self.fetch().returncode, 0)
        (self.project / "a").unlink()
        (self.out / "one/b").write_text("damaged")
        self.assertEqual(self.fetch().returncode, 0)
        self.assertEqual([path.read_text() for path in self.out.glob("*/*")], ["span\n"] * 3)

    def test_refuses_other_content(self) -> None:
        (self.project / "b").write_text("other")
        self.assert_leaves_out_one("SHA-256")

    def test_names_a_missing_file(self) -> None:
        (self.project / "b").unlink()
        self.assert_leaves_out_one("404")

    def test_the_list_pins_commits_and_has_the_files_that_the_tests_read(self) -> None:
        corpora = Path(os.environ.get("NETSPLIT_CORPORA", self.work))
        for file in read_list(HERE / "files.txt"):
            self.assertRegex(file.origin, r"^[^/]+/[^/]+/[0-9a-f]{40}/")
            if (corpora / file.name).exists():
                self.assertTrue(file.matches((corpora / file.name).read_bytes()), file.name)


unittest.main()
