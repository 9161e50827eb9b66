# A target compares fencing tokens, and says how it went.
version: 2
seeds: 1..3
duration: 60s
cluster: {process: targets.lua, nodes: 2}
targets:
  table: {runs: write, takes: 50ms}
  broken: {runs: fail, result: fail}
  deaf: {runs: hang, result: hang}
expect:
  - {target: table, accepted: 3}
  - {event: done, of: n1, count: 1}
