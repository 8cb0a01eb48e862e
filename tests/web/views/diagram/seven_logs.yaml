# The logs of figure 7 of the Raft paper, reached by an invented history. Its last fault is the question.
version: 2
title: Seven logs
until: 4s
nodes:
- {name: L, role: raft.server, config: &r {prevote: false, check_quorum: false, election_timeout_min: 59min, election_timeout_max: 60min}}
- {name: a, role: raft.server, config: *r}
- {name: b, role: raft.server, config: *r}
- {name: c, role: raft.server, config: *r}
- {name: d, role: raft.server, config: *r}
- {name: e, role: raft.server, config: *r}
- {name: f, role: raft.server, config: *r}
- name: u
  role: time.user
  config:
    carries_clock: false
    timeout: 10ms
    steps:
    - {at: 120ms, value: x, to: L}
    - {at: 140ms, value: x, to: L}
    - {at: 320ms, value: x, to: f}
    - {at: 340ms, value: x, to: f}
    - {at: 520ms, value: x, to: f}
    - {at: 540ms, value: x, to: f}
    - {at: 560ms, value: x, to: f}
    - {at: 580ms, value: x, to: f}
    - {at: 840ms, value: x, to: e}
    - {at: 900ms, value: x, to: e}
    - {at: 920ms, value: x, to: e}
    - {at: 1140ms, value: x, to: L}
    - {at: 1340ms, value: x, to: c}
    - {at: 1400ms, value: x, to: c}
    - {at: 1460ms, value: x, to: c}
    - {at: 1740ms, value: x, to: d}
groups: {servers: [L, a, b, c, d, e, f]}
network: {default: {latency: 2ms}}
faults:
- {at: 100ms, do: fire, node: L, timer: election}
- {at: 300ms, do: fire, node: f, timer: election}
- {at: 303ms, do: cut, from: f, to: [L, a, b, c, d, e], one_way: true, for: 150ms}
- {at: 400ms, do: crash, node: f, for: 10ms}
- {at: 500ms, do: fire, node: f, timer: election}
- {at: 503ms, do: cut, from: f, to: [L, a, b, c, d, e], one_way: true, for: 200ms}
- {at: 650ms, do: crash, node: f}
- {at: 800ms, do: fire, node: e, timer: election}
- {at: 830ms, do: crash, node: b}
- {at: 880ms, do: cut, from: e, to: [L, a, c, d], for: 150ms}
- {at: 1000ms, do: crash, node: e}
- {at: 1100ms, do: fire, node: L, timer: election}
- {at: 1300ms, do: fire, node: c, timer: election}
- {at: 1380ms, do: crash, node: a}
- {at: 1440ms, do: cut, from: c, to: [L, d], for: 150ms}
- {at: 1550ms, do: crash, node: c}
- {at: 1600ms, do: restart, node: [a, b, c, e, f]}
- {at: 1700ms, do: fire, node: d, timer: election}
- {at: 1703ms, do: cut, from: d, to: [L, a, b, c, e, f], one_way: true, for: 200ms}
- {at: 1850ms, do: crash, node: d, for: 10ms}
- {at: 2s, do: crash, node: L}
- {at: 3s, do: fire, node: a, timer: election}
