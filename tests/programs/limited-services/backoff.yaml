version: 2
duration: 10s
cluster:
  process: command
  groups:
    app: {run: [./app, backoff], ready: {port: 8000}}
    db: {run: [./app, store], ready: {port: 8000}}
    tests: {idle: true}
workload:
  commands: [{on: tests, run: [./app, ask, app, get]}]
