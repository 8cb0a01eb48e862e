version: 2
title: A queue
until: 15s
nodes:
- {name: users, role: service.client, config: {servers: api, rate: 4, timeout: 5s}}
- {name: api, role: service, config: {concurrency: 1, steps: [{do: wait, time: 200ms}]}}
network: {default: {latency: 100ms}}
figure:
  caption: One worker answers five requests a second. The rest have to wait.
  picture: {layout: chain, groups: [{nodes: [users]}, {nodes: [api]}], nodes: [{node: api, queue: waiting}]}
  controls:
  - {slider: Requests a second, set: ["users/config/rate={}"], values: "2, 4, 6, 8", start: "8"}
  - {switch: A second worker, set: [api/config/concurrency=2]}
  - {crash: api}
  numbers:
  - {label: Longest wait, text: "{requests/slowest}", bad_if: requests/slowest > 1s}
