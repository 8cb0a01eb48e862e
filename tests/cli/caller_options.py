"""Callers of all families share the options rate, timeout, attempts and backoff. caller_options.sh runs it."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

LOADS = ("service.client", "kv.client", "database.client", "queue.producer", "kafka.producer", "cdn.reader")
# These name `servers`, but send no requests of users there.
NO_CALLERS = ("time.client", "primary.orchestrator", "postgres.patroni", "kafka.broker", "kubernetes.api_server", "datadog.agent")
# By older spelling: its value, and the setting that means the same.
SPELLINGS = {"retries": ("6", "attempts=7"), "clicks": ("7", "attempts=7"), "proxy-next-upstream-tries": ("7", "attempts=7"),
             "request.timeout.ms": ("77", "timeout=77ms"), "retry.backoff.ms": ("77", "backoff=77ms")}


def netsplit(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([os.environ["NETSPLIT"], *arguments], capture_output=True, text=True, check=False)


ROLES = {name.removesuffix(".options"): schema["properties"]
         for name, schema in json.loads(netsplit("schema").stdout)["$defs"].items() if name.endswith(".options")}
FOLDERS = (pathlib.Path("scenarios"), pathlib.Path("core/scenario/archive/superseded"))
BUILT_IN = sorted((json.loads(path.read_text()) for folder in FOLDERS for path in sorted(folder.glob("*/*.json"))),
                  key=lambda scenario: len(json.dumps(scenario.get("nodes"))))


def with_steps(name: str, options: Json) -> Iterator[tuple[str, Json]]:
    yield name, options
    for option, schema in options.items():
        if "properties" in schema.get("items", {}):
            yield from with_steps(f"{name}/{option}", schema["items"]["properties"])


def takes_duration(schema: Json) -> bool:
    return (schema.get("$ref", "").endswith("distribution") or bool(re.search(schema.get("pattern", "^$"), "100ms"))
            or any(map(takes_duration, schema.get("anyOf", []))))


def play(scenario: Json, *settings: str) -> subprocess.CompletedProcess[str]:
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump({"version": 1, "until": "2s", **scenario}, file)
        file.flush()
        return netsplit("run", file.name, "--format", "json", *(f"--set={setting}" for setting in settings))


def run(scenario: Json, *settings: str) -> Json:
    answer = play(scenario, *settings)
    assert answer.stdout and answer.returncode != 2, answer.stderr
    result: Json = json.loads(answer.stdout)
    return result


def example_of(role: str) -> tuple[Json, str]:
    """The smallest built-in system with this role, and the path of its config."""
    return next(({key: scenario[key] for key in ("nodes", "groups", "defaults") if key in scenario}, f"/nodes/{index}/config/")
                for scenario in BUILT_IN for index, node in enumerate(scenario.get("nodes", [])) if node["role"] == role)


def pair(role: str, server: str, config: Json, *faults: Json) -> Json:
    return {"until": "20s", "faults": faults,
            "nodes": [{"name": "users", "role": role, "config": config}, {"name": "api", "role": server, "config": {}}]}


def change(config: Json, node: str = "users") -> Json:
    return {"at": "0s", "do": "set", "node": node, "config": config}


DOWN = {"at": "0s", "do": "crash", "node": "api", "for": "5s"}


class CallerOptions(unittest.TestCase):
    def test_every_caller_has_the_same_names_and_types(self) -> None:
        for role, own in ROLES.items():
            for name, options in with_steps(role, own):
                with self.subTest(name):
                    if name in LOADS:
                        self.assertLessEqual({"rate", "timeout", "attempts", "backoff"}, set(options))
                    # Kafka's other clients have only its own names.
                    if "request.timeout.ms" not in options:
                        if name == role and "servers" in options and name not in NO_CALLERS:
                            self.assertIn("timeout", list(options))
                        if "retries" in options:
                            self.assertIn("attempts", list(options))
                    if "rate" in options:
                        self.assertEqual(options["rate"]["type"], "number")
                        self.assertLess(options["rate"]["minimum"], 0.5)
                    if "attempts" in options:
                        self.assertEqual((options["attempts"]["type"], options["attempts"]["minimum"]), ("integer", 1))
                    for option in {"timeout", "backoff"} & set(options):
                        self.assertTrue(takes_duration(options[option]), option)

    def test_every_older_spelling_gives_the_same_run_and_is_replaced(self) -> None:
        tried = 0
        for role, options in ROLES.items():
            for option, schema in options.items():
                if schema["description"].startswith("Another name for `timeout`"):
                    value, setting = "77ms", "timeout=77ms"
                elif option in SPELLINGS and (role in LOADS or not role.startswith("kafka.")):
                    value, setting = SPELLINGS[option]
                else:
                    continue
                with self.subTest(role=role, option=option):
                    scenario, config = example_of(role)
                    old = run(scenario, f"{config}{option}={value}")
                    new = run(scenario, f"{config}{option}=1{value}", config + setting)
                    self.assertEqual((old["hash"], old["records_hash"]), (new["hash"], new["records_hash"]))
                    self.assertNotEqual(new["hash"], run(scenario)["hash"])
                    tried += 1
        self.assertGreaterEqual(tried, 20)

    def test_a_rate_may_be_a_fraction(self) -> None:
        for role, server, config in (("service.client", "service", {}), ("kv.client", "raft.server", {"loop": "open"}),
                                     ("database.client", "postgres.server", {}), ("queue.producer", "queue.broker", {}),
                                     ("cdn.reader", "cdn.origin", {})):
            with self.subTest(role):
                result = run(pair(role, server, {**config, "rate": 0.5}), "until=800s")
                self.assertAlmostEqual(result["operations"]["ok"], 400, delta=60)

    def test_a_backoff_lets_the_second_attempt_outlast_an_outage(self) -> None:
        for role, server in (("service.client", "service"), ("queue.producer", "queue.broker"), ("cdn.reader", "cdn.origin")):
            with self.subTest(role):
                scenario = pair(role, server, {"rate": 20, "stop": "1s", "timeout": "1s", "attempts": 2, "backoff": "5s"}, DOWN)
                self.assertGreater(run(scenario)["operations"]["ok"], 10)
                self.assertEqual(run(scenario, "backoff=2s")["operations"]["ok"], 0)
                self.assertEqual(run(scenario, "attempts=1")["operations"]["ok"], 0)

    def test_a_change_replaces_the_other_spelling(self) -> None:
        producer = {"stop": "1s", "retries": 0}
        patient = pair("queue.producer", "queue.broker", producer, DOWN, change({"attempts": 20}))
        self.assertGreater(run(patient)["operations"]["ok"], 10)
        step = {"do": "call", "to": "api", "attempts": 2, "backoff": "exponential", "backoff_base": "1ms"}
        scenario = pair("service.client", "service", {"servers": "web", "rate": 20, "stop": "1s", "timeout": "9s"}, DOWN)
        scenario["nodes"].append({"name": "web", "role": "service", "config": {"steps": [step]}})
        self.assertEqual(run(scenario)["operations"]["ok"], 0)
        self.assertGreater(run(scenario, "web/config/steps/0/backoff=5s")["operations"]["ok"], 10)
        self.assertGreater(run({**scenario, "faults": [DOWN, change({"steps/0/backoff": "5s"}, "web")]})["operations"]["ok"], 10)

    def test_a_share_may_be_a_percentage(self) -> None:
        scenario = pair("service.client", "service", {}, change({"errors": 0}, "api"))
        for path in ("network/default/loss", "faults/0/config/errors"):
            counts = [run(scenario, f"{path}={share}")["operations"] for share in ("0.125", "12.5%", "12.5 %")]
            self.assertEqual(counts, [counts[0]] * 3)
            self.assertNotEqual(counts[0], run(scenario)["operations"])
        scenario, config = example_of("tracing.collector")
        self.assertEqual(run(scenario, config + "sampling_percentage=5%")["hash"],
                         run(scenario, config + "sampling_percentage=5")["hash"])

    def test_mistakes_get_one_line(self) -> None:
        both = {"retries": 1, "attempts": 2}
        for scenario, words in (
                (pair("kv.client", "raft.server", both), 'found both "retries" and "attempts"'),
                (pair("kv.client", "raft.server", {}, change(both)), 'found both "retries" and "attempts"'),
                (pair("service.client", "service", {"backoff": "1s", "backoff_base": "2s"}), "found both"),
                (pair("service.client", "service", {"backoff": 100}), 'such as "100ms"'),
                (pair("service.client", "service", {"rate": 1e-12}), "at least 0.001"),
                (pair("service.client", "service", {"writes": "101%"}), 'a share from "0%" to "100%"')):
            answer = play(scenario)
            self.assertEqual((answer.returncode, answer.stderr.count("\n")), (2, 1), answer.stderr)
            self.assertIn(words, answer.stderr)


if __name__ == "__main__":
    unittest.main()
