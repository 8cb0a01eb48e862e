#!/usr/bin/env python3
"""What actionlint does not check: nothing is published before CI has passed, and each action has one version."""
import re
import subprocess
import unittest
from collections import defaultdict
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[2]
CI = "./.github/workflows/ci.yml"  # A workflow that is called by its path runs on the caller's commit.
Yaml = dict[Any, Any]


def read(name: str) -> Yaml:
    workflow: Yaml = yaml.safe_load((ROOT / ".github/workflows" / name).read_text())
    return workflow


def can_publish(workflow: Yaml, job: str) -> bool:
    """Without `permissions`, the repository's settings decide, and they may allow writing."""
    permissions = workflow["jobs"][job].get("permissions", workflow.get("permissions", "write-all"))
    return "write" in str(permissions) or "secrets" in str(workflow["jobs"][job])


def waits_for_ci(workflow: Yaml, name: str) -> bool:
    job = workflow["jobs"][name]
    if re.search(r"\b(always|failure|cancelled|success)\(", str(job.get("if"))):  # These replace the default, "all needs passed".
        return False
    needs = job.get("needs", [])
    return job.get("uses") == CI or any(waits_for_ci(workflow, other) for other in ([needs] if isinstance(needs, str) else needs))


def untested_publishers(workflow: Yaml) -> list[str]:
    return [job for job in workflow["jobs"] if can_publish(workflow, job) and not waits_for_ci(workflow, job)]


class WorkflowsTest(unittest.TestCase):
    def test_each_job_that_can_publish_waits_for_ci(self) -> None:
        for file in (ROOT / ".github/workflows").iterdir():
            self.assertEqual(untested_publishers(read(file.name)), [], file.name)

    def test_a_job_that_does_not_wait_is_found(self) -> None:
        for name, job in (("pages.yml", "deploy"), ("release.yml", "publish")):
            for mistake in ({"needs": "build"}, {"if": "${{ !cancelled() }}"}):
                workflow = read(name)
                workflow["jobs"][job] |= mistake
                self.assertEqual(untested_publishers(workflow), [job])

    def test_ci_can_be_called_and_fails_with_the_tests(self) -> None:
        workflow = read("ci.yml")
        self.assertIn("workflow_call", workflow[True])  # YAML 1.1 reads the key `on` as true.
        self.assertIn({"run": "tests/run ci"}, workflow["jobs"]["test"]["steps"])
        self.assertFalse({"if", "continue-on-error"} & set(workflow["jobs"]["test"]))

    def test_the_site_is_built_with_its_address(self) -> None:
        [step] = [step for step in read("pages.yml")["jobs"]["build"]["steps"] if step.get("run") == "web/play --build"]
        self.assertIn("NETSPLIT_SITE_URL", step["env"])

    def test_each_action_has_one_version_in_workflows_and_guides(self) -> None:
        lines = subprocess.check_output(["git", "grep", "--untracked", "uses:", "--", ".github", "*.md"], cwd=ROOT, text=True)
        files_by_version: dict[str, dict[str, list[str]]] = defaultdict(lambda: defaultdict(list))
        for file, action, version in re.findall(r"^([^:]+):.*\buses: *[\"']?([\w-]+/[\w-]+)[\w/-]*@([\w.]+)", lines, re.M):
            files_by_version[action][version].append(file)
        self.assertIn("web/manual/check/ci.md", str(files_by_version["actions/checkout"]))
        for action, versions in files_by_version.items():
            self.assertEqual(len(versions), 1, f"{action}: {dict(versions)}")


if __name__ == "__main__":
    unittest.main()
