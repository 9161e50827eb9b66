version: 2
seeds: 1
duration: 14s
cluster:
  process: command
  groups:
    pool: {run: [perl, pool.pl], ready: {output: ready}}
    tests: {idle: true}
workload: {commands: [{on: tests, run: [perl, pool.pl, ask], every: 1s..2s, concurrency: 1}]}
