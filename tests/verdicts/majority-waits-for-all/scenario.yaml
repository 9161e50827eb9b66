version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  nodes: 3
  config: {run: [perl, copies.pl], ready: {output: ready}}
tolerates: 1
workload:
  model: lua
  clients: all
  every: 500ms..1s
  timeout: 30s
  script: 'return {generate = function() return {f = "write"} end, step = function() return true end}'
