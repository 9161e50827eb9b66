version: 2
seeds: 1
duration: 60s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, bonus.pl], ready: {output: serving}}
