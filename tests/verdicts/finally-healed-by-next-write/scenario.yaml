version: 2
seeds: 1
duration: 12s
cluster:
  process: command
  groups:
    mirror: {run: [perl, mirror.pl, mirror], ready: {output: ready}}
    primary: {run: [perl, mirror.pl, primary], ready: {output: ready}}
    client: {idle: true}
workload: {commands: [{on: client, run: [perl, mirror.pl, write], every: 1s, concurrency: 1}]}
finally:
  - {on: client, run: [perl, mirror.pl, compare], within: 10s}
