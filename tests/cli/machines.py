#!/usr/bin/env python3
"""Scenario version 2 against queueing theory and arithmetic. machines.sh runs this."""
import json
import math
import os
import re
import subprocess
import unittest
from pathlib import Path
from types import SimpleNamespace

ROOT = Path(__file__).resolve().parents[2]
WORK = {"do": "work", "time": {"exponential": {"mean": "10ms"}}}
LOSS = [{"at": "0s", "do": "degrade", "from": "api", "loss": 0.01}]
CALLEES = [({"do": "call"}, "service"), ({"do": "read"}, "postgres.server"), ({"do": "write"}, "mysql.server"),
           ({"do": "write"}, "cache.server"), ({"do": "publish"}, "queue.broker"), ({"do": "call"}, "third_party.api")]


def netsplit(*words, scenario=None):
    done = subprocess.run([os.environ["NETSPLIT"], *words], input=json.dumps(scenario),
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1) and done.stdout, done.stderr
    return done.stdout


def run(scenario, *words):
    """Latencies are in milliseconds."""
    report = json.loads(netsplit("run", "-", "--format", "json", *words, scenario=scenario))
    seen = report["health"]["clients"][0]
    return SimpleNamespace(health=report["health"]["status"], median=seen["median_ns"] / 1e6, p99=seen["p99_ns"] / 1e6,
                           ok=seen["succeeded"], failed=seen["failed"] + seen["unanswered"], hash=report["records_hash"],
                           rests_on=[row["option"] for row in report.get("rests_on", [])])


def why(scenario, *words):
    return " ".join(netsplit("why", "-", *words, scenario=scenario).split())


def system(*nodes, until="30s", latency="1us", **more):
    return {"version": 2, "until": until, "nodes": list(nodes), "network": {"default": {"latency": latency}}, **more}


def users(rate, **config):
    return {"name": "users", "role": "service.client", "like": "http", "config": {"servers": "api", "rate": rate, **config}}


def service(*steps, name="api", **config):
    return {"name": name, "role": "service", "config": {"steps": list(steps), **config}}


def quantile(tail, share):
    """The time in milliseconds by which this share of requests has ended."""
    low, high = 0, 10
    for _ in range(50):
        middle = (low + high) / 2
        low, high = (middle, high) if tail(middle) > 1 - share else (low, middle)
    return low * 1000


class Cpu(unittest.TestCase):
    def agrees(self, scenario, tail):
        got = run(scenario)
        print(f"{self.id()}: median {got.median:.1f} / {quantile(tail, 0.5):.1f}, p99 {got.p99:.1f} / {quantile(tail, 0.99):.1f}")
        self.assertAlmostEqual(got.median / quantile(tail, 0.5), 1, delta=0.03)
        self.assertAlmostEqual(got.p99 / quantile(tail, 0.99), 1, delta=0.03)

    def test_mm1(self):
        self.agrees(system(users(70), service(WORK), until="20000s"), lambda t: math.exp(-30 * t))

    def test_mmc(self):
        cores, load = 4, 2.8
        queued = load ** cores / math.factorial(cores) / (1 - load / cores)
        waits = queued / (queued + sum(load ** k / math.factorial(k) for k in range(cores)))  # Erlang C
        drain = 100 * (cores - load)
        self.agrees(system(users(280), {**service(WORK), "cpu": {"cores": cores}}, until="2000s"),
                    lambda t: (1 - waits) * math.exp(-100 * t) +
                    waits * (drain * math.exp(-100 * t) - 100 * math.exp(-drain * t)) / (drain - 100))

    def test_chain_of_three(self):
        chain = [service(WORK, {"do": "call", "to": "b"}), service(WORK, {"do": "call", "to": "c"}, name="b"),
                 service(WORK, name="c")]
        self.agrees(system(users(70), *chain, until="10000s"), lambda t: math.exp(-30 * t) * (1 + 30 * t + (30 * t) ** 2 / 2))

    def test_work_in_two_steps_queues_once(self):
        whole, halves = (run(system(users(70), service(*steps))) for steps in ([{"time": "10ms"}], [{"time": "5ms"}] * 2))
        self.assertEqual((whole.median, whole.p99), (halves.median, halves.p99))

    def test_a_busy_core_still_sheds_load(self):
        got = run(system(users(300), service({"time": "10ms"}, concurrency=1, queue=2)))
        self.assertLess(got.p99, 31)
        self.assertAlmostEqual(got.ok / 3000, 1, delta=0.05)

    def test_the_queue_of_a_cpu_has_its_limit(self):
        self.assertLess(run(system(users(300), {**service({"time": "10ms"}), "cpu": {"queue": 5}})).p99, 61)


class Connections(unittest.TestCase):
    def calling(self, step, role, **more):
        workers = [{"name": "w1..w4", "role": "queue.consumer"}] if role == "queue.broker" else []
        return system(users(20, timeout="9s"), service({**step, "to": "far", "timeout": "4s"}), {"name": "far", "role": role},
                      *workers, latency="1ms", **more)

    def test_loss_makes_a_tail_and_no_failures(self):
        for step, role in CALLEES:
            with self.subTest(role):
                calm, lossy = run(self.calling(step, role)), run(self.calling(step, role, faults=LOSS))
                self.assertEqual((lossy.failed, lossy.health), (0, "healthy"))
                self.assertAlmostEqual(lossy.median / calm.median, 1, delta=0.1)
                self.assertGreater(lossy.p99, 200)
        self.assertIn("TCP retransmissions: ", netsplit("run", "-", "--verbose", scenario=self.calling(*CALLEES[0], faults=LOSS)))

    def test_service_returns_when_a_long_cut_heals(self):
        cut = [{"at": "5s", "do": "cut", "from": "api", "to": "far", "for": "30s"}]
        for step, role in CALLEES:
            with self.subTest(role):
                self.assertLess(run(self.calling(step, role, until="60s", faults=cut)).failed, 20 * 33)

    def test_a_request_whose_caller_gave_up_connecting_is_never_sent(self):
        scenario = system(users(50, stop="10s"), service(), faults=[{"at": "0s", "do": "crash", "node": "api", "for": "11s"}],
                          expect={"objectives": [{"name": "Unasked",
                                                  "field": {"name": "requests", "node": "api"}, "at_most": 0}]})
        self.assertRegex(netsplit("run", "-", "--verbose", scenario=scenario), "holds +Unasked")

    def test_opening_costs_a_round_trip(self):
        scenario = system(users(1), service(), until="100s", latency="10ms")
        self.assertAlmostEqual(run(scenario).median, 20, delta=0.3)
        for closing in ("users/tcp/idle_timeout=0s", "api/tcp/keep_alive_timeout=0s", "api/tcp/max_age=50ms"):
            self.assertAlmostEqual(run(scenario, "--set", closing).median, 40, delta=0.6)
        self.assertAlmostEqual(run(scenario, "--set", closing, "--set", "network/default/channel=tls").median, 60, delta=0.9)

    def test_a_new_connection_meets_an_expired_certificate(self):
        scenario = system(users(1), {**service(), "certificate": {"expires": "10s"}}, until="100s")
        scenario["network"]["default"] |= {"channel": "tls", "tls": {"resumption": "none"}}
        self.assertEqual(run(scenario).failed, 0)
        self.assertGreater(run(scenario, "--set", "api/tcp/max_age=20s").failed, 50)

    def test_a_request_crosses_the_close_of_an_idle_connection(self):
        for version in (1, 2):
            scenario = system(users(1), service(keep_alive_timeout="1s"), until="20000s", latency="10ms", version=version)
            # It is sent in the round trip before the close reaches the client.
            self.assertAlmostEqual(run(scenario).failed / 20000 / (math.exp(-0.98) - math.exp(-1)), 1, delta=0.25)
            self.assertEqual(run(scenario, "--set", "users/tcp/idle_timeout=900ms").failed, 0)
        self.assertIn("`keep_alive_timeout` of api (1s)", why({**scenario, "until": "1000s"}))

    def test_teaching_protocols_still_lose_messages(self):
        scenario = system({"name": "s1..s3", "role": "raft.server"}, {"name": "c", "role": "kv.client"},
                          until="5s", latency="5ms")
        scenario["network"]["default"]["loss"] = 0.05
        self.assertEqual(run(scenario).hash, run({**scenario, "version": 1}).hash)
        self.assertNotEqual(run(scenario).hash, run(scenario, "--set", "defaults/transport=tcp").hash)

    def test_the_shop_stays_up_with_a_longer_tail(self):
        shop = json.loads((ROOT / "scenarios/templates/shop.json").read_text())
        for seed in "123":
            calm, lossy = run(shop, "--seed", seed), run(shop, "--seed", seed, "--set", "network/default/loss=1%")
            self.assertEqual(lossy.health, "healthy")
            self.assertLess(lossy.failed, lossy.ok / 200)
            self.assertGreater(lossy.p99, calm.p99 + 100)


class Limits(unittest.TestCase):
    def test_statements_and_cache_reads_take_time(self):
        for role, cost in (("postgres.server", 0.1), ("mysql.server", 0.2), ("cache.server", 0.025)):
            scenario = system(users(10), service({"do": "read", "to": "far"}), {"name": "far", "role": role})
            self.assertAlmostEqual(run(scenario, "--set", "latency=1ns").median / cost, 1, delta=0.03)

    def test_rate_limit(self):
        scenario = system(users(200), service(rate_limit=50))
        self.assertAlmostEqual(run(scenario).ok, 50 + 50 * 30, delta=3)
        self.assertAlmostEqual(run(scenario, "--set", "rate_limit=0.5").ok, 15, delta=1)
        self.assertEqual(run(scenario, "--set", "rate_limit=300").failed, 0)
        self.assertIn("gets 200 requests/s, and its rate limit is 50 (`rate_limit`)", why(scenario))

    def test_requests_that_pile_up_kill_the_process(self):
        causes = {"out of CPU": {"do": "work", "time": "20ms"}, "killed for lack of memory": {"do": "wait", "time": "2s"}}
        for cause, step in causes.items():
            scenario = system(users(100, timeout="9s"), service(step, memory="100MB"))
            told = why(scenario, "--verbose")
            self.assertIn(f"Cause api is {cause}", told)
            self.assertIn("was killed when 101 requests had piled up", told)
            self.assertEqual(run(scenario, "--set", "rate=20").failed, 0)
            scenario["nodes"][1]["config"] |= {"concurrency": 50, "queue": 50}
            self.assertNotIn("killed", why(scenario, "--verbose"))

    def test_one_kill_is_reported_although_the_run_is_healthy(self):
        surge = {"at": "30s", "do": "set", "node": "users", "config": {"rate": 1000}, "for": "100ms"}
        scenario = system(users(10), service({"time": "10ms"}, memory="20MB"), until="60s", faults=[surge])
        self.assertIn("api is out of memory", netsplit("run", "-", scenario=scenario))

    def test_requests_in_the_queue_may_need_less_memory(self):
        scenario = system(users(100, most=50), service({"time": "15ms"}, concurrency=1, memory="5MB"))
        self.assertGreater(run(scenario).failed, 0)
        self.assertEqual(run(scenario, "--set", "api/config/memory_while_waiting=5%").failed, 0)


class Versions(unittest.TestCase):
    # The last version that has the old value, the role, the option, the old value and today's.
    TABLE = re.findall(r'^\{(\d), \{"(.*?)", "(.*?)", "(.*?)", "(.*?)"',
                       (ROOT / "core/protocols/version_defaults.def").read_text(), re.M)
    MANUAL = (ROOT / "web/manual/reference/machines.md").read_text()

    def setUp(self):
        self.shop = {**json.loads((ROOT / "scenarios/templates/shop.json").read_text()), "until": "10s"}

    def settings(self, version, column):
        """The rows of the table that this version is the last to have, as settings of the shop."""
        words = []
        for last, role, option, *values in self.TABLE:
            places = [f"/nodes/{i}/config" for i, node in enumerate(self.shop["nodes"]) if node["role"] == role]
            if int(last) == version:
                words += [f"--set={place}/{option}={values[column]}" for place in (places if role else ["/defaults"])]
        return words

    def hash_in(self, version, *words):
        return run({**self.shop, "version": version}, *words).hash

    def test_version_1_is_only_its_table(self):
        self.assertEqual(self.hash_in(2, *self.settings(1, 0)), self.hash_in(1))
        self.assertEqual(self.hash_in(1, *self.settings(1, 1)), self.hash_in(2))

    def test_rate_and_timeout_count_without_further_options(self):
        store = system({"name": "c", "role": "kv.client", "config": {"rate": 5}}, {"name": "s", "role": "raft.server"})
        self.assertAlmostEqual(run(store).ok, 150, delta=40)
        slow = system(users(5, timeout="20s"), service({"do": "wait", "time": {"uniform": ["1s", "15s"]}}), until="60s")
        self.assertEqual(run(slow).failed, 0)
        self.assertEqual(run({**slow, "version": 1}).rests_on, ["patience"])

    def test_the_manual_has_the_table(self):
        self.assertGreater(len(self.TABLE), 5)
        for last, role, option, old, new in self.TABLE:
            who = f"`{role}`" if role else "every node"
            versions = "1" if last == "1" else "1 and 2"
            self.assertRegex(self.MANUAL, rf"\| .*{who}.* \| `{option.replace('/', '.')}` \| `{new}` \| `{old}` in {versions} \|")

    def test_version_2_is_only_its_table_and_the_machines_that_the_manual_has(self):
        machines = re.findall(r"^\| `([a-z_.]+)` \| `cpu\.(\w+)` \| `(\w+)` \|", self.MANUAL, re.M)
        self.assertGreater(len(machines), 5)
        references = [page.read_text() for page in ROOT.glob("core/protocols/*/reference.md")]
        words = self.settings(2, 1)
        for role, field, value in machines:
            reference = next(text for text in references if f"Role `{role}`" in text)
            self.assertRegex(reference, f"Its machine has .*`cpu/{field}={value}`")
            words += [f"--set=/nodes/{i}/cpu/{field}={value}"
                      for i, node in enumerate(self.shop["nodes"]) if node["role"] == role]
        self.assertEqual(self.hash_in(2, *words), self.hash_in(3))
        self.assertNotEqual(self.hash_in(2), self.hash_in(3))

    def test_an_answer_names_the_old_default_that_decides_it(self):
        cases = {"cpu/scheduling": system(users(70), service(WORK), until="100s"),
                 "transport": system(users(20, timeout="5s"), service(), faults=[{**LOSS[0], "loss": 0.1}]),
                 "statement_cost": system(users(7000), service({"do": "read", "to": "db"}),
                                          {"name": "db", "role": "mysql.server"}, until="2s")}
        for option, scenario in cases.items():
            self.assertEqual(run({**scenario, "version": 1}).rests_on, [option])
            self.assertEqual(run(scenario).rests_on, [])
        self.assertEqual(run({**cases["transport"], "version": 1, "defaults": {"transport": "messages"}}).rests_on, [])
        self.assertEqual(run(system(users(5), service(WORK), version=1)).rests_on, [])


if __name__ == "__main__":
    unittest.main()
