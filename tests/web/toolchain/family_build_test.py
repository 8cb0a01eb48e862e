#!/usr/bin/env python3
"""What `tests/run FAMILY` would build, without building it."""
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[3] / "web/toolchain"))
import family_build as build


def size_of(sources: list[str]) -> int:
    return sum(len(build.text_of(name)) for name in sources)


class PlanTest(unittest.TestCase):
    def test_raft_needs_less_than_a_quarter_of_the_sources(self) -> None:
        families, sources = build.plan("raft")
        self.assertLessEqual({"raft", "kv"}, set(families))
        self.assertFalse({"kafka", "kubernetes"} & set(families))
        self.assertIn("tests/protocols/levels.cpp", sources)
        self.assertLess(4 * size_of(sources), sum(size_of(build.files_in(folder)) for folder in ("core", "web", "tests")))

    def test_each_family_gets_its_own_tests_and_no_others(self) -> None:
        for family in build.all_families():
            families, sources = build.plan(family)
            self.assertIn(family, families)
            self.assertEqual([name for name in sources if name.startswith("tests/") and name.endswith("_test.cpp")],
                             build.files_in(f"tests/protocols/{family}", "*_test.cpp"))
            self.assertFalse([name for name in sources if name.startswith("core/cli/")], family)

    def test_each_source_outside_the_engine_is_found_through_a_header(self) -> None:
        found = {source for header in build.files_in("core", "*.h") for source in build.sources_of(header)}
        self.assertEqual([name for name in build.files_in("core") if name not in found and not build.family_of(name)
                          and not name.startswith((*build.ENGINE, "core/cli/"))], [])

    def test_a_family_can_define_what_the_engine_declares(self) -> None:
        self.assertIn("core/protocols/own_code/install.cpp", build.sources_of("core/protocols/own_program.h"))

    def test_a_server_brings_the_client_library_of_its_contract(self) -> None:
        self.assertIn("database", build.plan("cache")[0])

    def test_roles_and_scenarios_name_their_families(self) -> None:
        self.assertEqual(build.families_named_in('{"role": "postgres.server"} // a service'), {"sql"})
        self.assertEqual(build.families_named_in("- {name: web, role: service}"), {"service"})
        self.assertEqual(list(build.scenarios_named_in('load_builtin("raft/figure_8")')), ["scenarios/raft/figure_8.json"])


unittest.main()
