version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, archive.pl]}
timeline:
  - {at: 9s, exec: n1, run: [perl, verify.pl]}
