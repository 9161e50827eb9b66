version: 2
seeds: 1
duration: 10s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, replica.pl]}
  groups:
    primary: {run: [perl, primary.pl], ready: {output: ready}}
finally:
  - {on: n1, run: [sh, compare.sh], within: 30s}
