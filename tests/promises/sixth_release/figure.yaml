version: 3
title: A replicated log
until: 6s
nodes:
- {name: user, role: kv.client, config: {reads: 0.3, keys: 1, think_time: 500ms}}
- {name: db1..db3, role: raft.server}
network: {default: {latency: 20ms}}
lesson:
  minutes: 1
  teaches: [what a commit is]
  picture: {diagrams: [{kind: log}]}
  steps:
  - {text: Each server keeps a copy of the log., at: 1s, to: 2s, picture: {later: [commit, votes]}}
  - {text: Each write takes two round trips., to: 6s, picture: {diagrams: [{kind: timeline}]}}
figure:
  caption: An entry is committed once two servers have it.
  controls:
  - {slider: Pause between writes, set: ["user/config/think_time={}"], values: "200ms, 500ms, 1s", start: 500ms}
  - {crash: db1}
  numbers:
  - {label: Answered, text: "{user: ok}"}
