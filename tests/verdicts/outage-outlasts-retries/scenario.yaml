version: 2
seeds: 1
duration: 8s
cluster:
  process: command
  groups:
    backend: {run: [perl, gateway.pl, backend], ready: {output: ready}}
    gateway: {run: [perl, gateway.pl], ready: {output: ready}}
    client: {idle: true}
workload: {commands: [{on: client, run: [perl, gateway.pl, request], every: 1s, concurrency: 1}]}
