version: 2
duration: 10s
cluster:
  process: command
  groups:
    app: {run: [./app, lockout], ready: {port: 8000}}
    tests: {idle: true}
workload:
  commands: [{on: tests, run: [./app, login]}]
