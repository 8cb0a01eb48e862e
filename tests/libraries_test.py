#!/usr/bin/env python3
"""Which tests the quick pass adds after a change, in repositories that are made for the test."""
import subprocess
import tempfile
import unittest
from pathlib import Path

import libraries


def git(root, *words):
    subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words], cwd=root, check=True,
                   capture_output=True)


def commit(root, name):
    (root / name).write_text(name)
    git(root, "add", name)
    git(root, "commit", "--no-gpg-sign", "--message", name)


class ChangedFiles(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.origin, self.clone = Path(folder.name, "origin"), Path(folder.name, "clone")
        git(folder.name, "init", "--initial-branch=main", "origin")
        commit(self.origin, "old")
        git(folder.name, "clone", "origin", "clone")

    def test_a_fresh_clone_has_none(self):
        self.assertEqual(libraries.base(self.clone), "origin/main")
        self.assertEqual(libraries.changed_files(self.clone), [])

    def test_commits_edits_and_new_files_count_but_not_what_upstream_gained(self):
        commit(self.origin, "theirs")
        git(self.clone, "fetch")
        commit(self.clone, "committed")
        (self.clone / "old").write_text("edited")
        (self.clone / "new").write_text("")
        self.assertEqual(libraries.changed_files(self.clone), ["committed", "old", "new"])

    def test_a_branch_without_upstream_is_compared_with_the_main_one(self):
        for root, main in ((self.clone, "origin/main"), (self.origin, "main")):
            git(root, "switch", "--create", "work")
            commit(root, "committed")
            self.assertEqual((libraries.base(root), libraries.changed_files(root)), (main, ["committed"]))

    def test_the_main_branch_without_upstream_has_its_uncommitted_changes(self):
        commit(self.origin, "committed")
        (self.origin / "old").write_text("edited")
        self.assertEqual((libraries.base(self.origin), libraries.changed_files(self.origin)), ("HEAD", ["old"]))


class Libraries(unittest.TestCase):
    def test_a_file_belongs_to_the_library_of_its_folder(self):
        expected = {"core/protocols/kafka/drill/a.cpp": "kafka", "tests/protocols/kafka/a.txt": "kafka", "core/sim/a.h": "engine",
                    "core/protocols/parts/a.h": "engine", "core/protocols/a.h": "engine", "core/search/why/a.cpp": "tools",
                    "core/promql/a.cpp": "promql", "tests/cli/a.sh": "cli", "web/views/a.cpp": "web",
                    "scenarios/raft/a.json": "scenarios", "core/sim/README.md": None, "tests/bench/a.cpp": None}
        self.assertEqual({name: libraries.library_of(name) for name in expected}, expected)

    def test_every_test_of_the_core_is_among_those_of_its_library(self):
        names = [path.relative_to(libraries.ROOT).as_posix() for path in libraries.ROOT.glob("tests/**/*_test.cpp")]
        self.assertGreater(len(names), 100)
        for name in (name for name in names if not name.startswith("tests/web/")):
            paths = libraries.tests_of(libraries.library_of(name))
            self.assertTrue(any(name == path or name.startswith(f"{path}/") for path in paths), name)


if __name__ == "__main__":
    unittest.main()
