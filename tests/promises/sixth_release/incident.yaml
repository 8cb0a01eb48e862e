version: 3
title: A bad setting
until: 120s
nodes:
- {name: users, role: service.client, config: {servers: api, rate: 4, timeout: 1s}}
- {name: api, role: service, config: {steps: [{time: 20ms}]}}
network: {default: {latency: 10ms}}
faults:
- {at: 5s, do: set, node: api, config: {errors: 1}}
incident:
  alert: Every request fails.
  at: 10s
  users: users
  logs: [{node: api, count: failed, text: ERROR unknown flag}]
  changes: ["5 s ago: a flag was switched on."]
  actions:
  - {label: Restart the service, commands: [{do: kill, node: api}, {do: restart, node: api}], reply: The flag stays on.}
  - {label: Switch the flag off, commands: [{do: set, node: api, config: {errors: 0}}], reply: That was the cause.}
  best: [Switch the flag off]
  cause: The service does not know the new flag.
