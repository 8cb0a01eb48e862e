# A scenario in YAML.
version: 1
title: A server crashes
until: 3s
nodes:
- {name: s1..s3, role: raft.server}
- name: c1
  role: kv.client
faults:
- {at: 1s, do: crash, node: s1}
