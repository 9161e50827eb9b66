version: 2
seeds: 1
duration: 8s
cluster:
  process: command
  groups:
    backend: {run: [perl, slots.pl, backend], ready: {output: ready}}
    pool: {run: [perl, slots.pl], ready: {output: ready}}
    client: {idle: true}
workload: {commands: [{on: client, run: [perl, slots.pl, request], every: 2s}]}
