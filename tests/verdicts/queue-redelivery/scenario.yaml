version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, queue.pl]}
workload: {model: queue, clients: all, every: 500ms, until: 3s}
