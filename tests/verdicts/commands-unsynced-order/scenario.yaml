version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    shop: {run: [perl, orders.pl], ready: {output: ready}}
    tests: {idle: true}
workload: {commands: [{on: tests, run: [perl, orders.pl, order], every: 2s..3s, concurrency: 1}]}
finally: [{on: tests, run: [perl, orders.pl, audit], within: 10s}]
