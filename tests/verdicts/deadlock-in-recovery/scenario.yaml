version: 2
seeds: 1
duration: 4s
cluster:
  process: command
  nodes: 1
  config: {run: [java, Main]}
