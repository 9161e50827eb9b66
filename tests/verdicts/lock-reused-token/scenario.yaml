version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, lock.pl]}
workload: {model: mutex, clients: all, concurrency: 2, every: 500ms..1s, until: 4s}
