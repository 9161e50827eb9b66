version: 2
seeds: 1
duration: 30s
cluster:
  process: command
  groups:
    app: {run: [./app], ready: {port: 8000}}
    users: {idle: true}
workload: {commands: [{on: users, run: [./app, ask], concurrency: 7, every: 2s..4s}]}
