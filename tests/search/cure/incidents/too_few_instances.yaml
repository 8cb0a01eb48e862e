version: 1
network: {default: {latency: 500us}}
until: 25s
nodes:
- {name: users, role: service.client, config: {servers: api1..api2, rate: 90, timeout: 2s}}
- {name: api1..api2, role: service, config: {concurrency: 2, steps: [{do: wait, time: 100ms}]}}
