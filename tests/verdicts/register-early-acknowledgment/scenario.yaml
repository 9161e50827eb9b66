version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, register.pl]}
workload: {model: register, clients: all, operations: {read: 2, write: 1}, every: 300ms, until: 5s}
