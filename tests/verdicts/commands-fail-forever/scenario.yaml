version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    shop: {run: [perl, shop.pl], ready: {output: ready}}
    tests: {idle: true}
workload: {commands: [{on: tests, run: [perl, shop.pl, order], every: 1s..2s, concurrency: 1}]}
