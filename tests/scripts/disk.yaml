# What a member has synced it finds after a crash; what it has only written, it does not.
version: 2
seeds: 1..5
duration: 20s
cluster: {process: disk.lua, nodes: 1}
timeline:
  - {when: written, of: n1, crash: n1, for: 1s}
expect:
  - {event: found, of: n1, count: 1}
