version: 2
seeds: 1
duration: 12s
cluster:
  process: command
  groups:
    db: {run: [perl, connection_pool.pl, db], ready: {output: ready}}
    api: {run: [perl, connection_pool.pl], ready: {output: ready}, after: [db]}
    users: {idle: true}
workload: {commands: [{on: users, run: [perl, connection_pool.pl, request], every: 800ms..1200ms}]}
