version: 3
title: A shop with a queue for its mails
until: 4s
nodes:
- {name: users, role: service.client, like: http, config: {servers: balancer, rate: 20, timeout: 1s}}
- {name: balancer, role: load_balancer, like: haproxy, label: The front door, config: {backends: api1..api2}}
- {name: api1..api2, role: service, like: http, region: eu, zones: [a, b], assumed: [cores=1], config: {steps: [{time: 20ms}, {do: read, to: db}, {do: publish, to: mails}]}}
- {name: db, role: postgres.server, region: eu, zone: a}
- {name: mails, role: queue.broker}
- {name: mailer, role: queue.consumer}
network: {default: {latency: 1ms, loss: 0.01}}
faults:
- {at: 1s, do: stop, node: api1, for: 500ms}
- {at: 2s, do: kill, node: api2, for: 500ms}
view:
  layout: parts
  notes: [{text: Mails may be late.}]
