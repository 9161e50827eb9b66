version: 2
seeds: 1
duration: 4s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, index.pl], ready: {output: ready}, events: {corrupt: is corrupt}}
never: [corrupt]
