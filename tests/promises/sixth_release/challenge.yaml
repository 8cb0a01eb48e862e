version: 3
title: Thumbnails
view: {layout: parts, speed: 1}
nodes:
  - {name: users, role: service.client, config: {servers: web, rate: 5, mix: [{path: /thumbnail}]}}
  - {name: web, role: service, like: http, config: {steps: [{time: 50ms}]}}
challenge:
  name: Thumbnails
  given: [{node: users, open: [servers]}]
  parts: [{role: service}, {role: load_balancer}]
  requests: [{path: /thumbnail, needs: [{time: 50ms}]}]
  levels:
    - title: Launch day
      brief: Each thumbnail takes 50 ms, and 50 are wanted every second.
      load: 50
      budget: 150
      run:
        until: 20s
        expect: {objectives: [{name: 99 % served, errors: {client: users}, at_most: 1 %}]}
    - title: A machine dies
      load: 30
      budget: 200
      outage: {of: machine, role: service, at: 2s}
      run:
        until: 15s
        expect: {objectives: [{name: 99 % served, errors: {client: users, from: 10s}, at_most: 1 %}]}
