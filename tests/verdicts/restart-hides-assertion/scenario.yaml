version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [./app], restart: always}
