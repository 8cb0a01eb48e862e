#!/usr/bin/env python3
"""Prints real_routes.txt: where amtool sends each label set. Usage: record_routes.py AMTOOL"""
import itertools
import json
import pathlib
import subprocess
import sys

CHOICES = {
    "severity": [None, "page", "pages"],
    "job": [None, "db-12", "batch1"],
    "team": [None, "shop"],
}
EXTRAS = [{}, {"env": "test", "zone": "a", "code": "500"}, {"zone": "a", "k8s.zone": 'a, "b"'}]

config = pathlib.Path(__file__).with_name("routes.yml")
cases = [{"alertname": "Watchdog", "severity": "page"}]
for values, extra in itertools.product(itertools.product(*CHOICES.values()), EXTRAS):
    cases.append({"alertname": "A", **{k: v for k, v in zip(CHOICES, values, strict=True) if v}, **extra})
for labels in cases:
    pairs = [f"{json.dumps(k) if '.' in k else k}={json.dumps(v)}" for k, v in labels.items()]
    command = [sys.argv[1], "config", "routes", "test", f"--config.file={config}", *pairs]
    answer = subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()
    print(answer, "{" + ", ".join(pairs) + "}")
