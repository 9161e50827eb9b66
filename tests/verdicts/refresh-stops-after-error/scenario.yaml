version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  groups:
    issuer: {run: [perl, credentials.pl, issuer], ready: {output: ready}}
    api: {run: [perl, credentials.pl], ready: {output: ready}, after: [issuer]}
    users: {idle: true}
workload: {commands: [{on: users, run: [perl, credentials.pl, request], every: 1s, concurrency: 1}]}
