version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, spliced.pl]}
workload: {model: set, clients: all, operations: {add: 1}, every: 1s, until: 2500ms}
