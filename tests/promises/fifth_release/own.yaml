version: 2
title: A shop in two zones, at our own prices
until: 4s
nodes:
- {name: users, role: service.client, like: http, config: {servers: balancer, rate: 20, timeout: 1s}}
- {name: balancer, role: load_balancer, like: haproxy, config: {backends: api1..api2}}
- {name: api1..api2, role: service, like: http, region: eu, zones: [a, b], config: {steps: [{time: 20ms}, {do: read, to: db}]}}
- {name: db, role: mysql.server, region: eu, zone: a, config: {statement_cost: 2ms}}
network: {default: {latency: 1ms, loss: 0.01}}
faults:
- {at: 1s, do: stop, node: api1, for: 500ms}
- {at: 2s, do: kill, node: api2, for: 500ms}
prices:
  source: Our contract
  date: "2026-11"
  across_zones: 0.02
  internet: 0.05
  sizes:
  - {name: small, cores: 2, hour: 0.06}
  - {name: large, cores: 8, hour: 0.22}
view:
  layout: parts
  frames: [{region: eu}, {region: eu, zone: a}, {region: eu, zone: b}, {region: eu, zone: spare}]
