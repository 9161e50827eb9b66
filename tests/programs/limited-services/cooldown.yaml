version: 2
duration: 15s
recovery: true
cluster:
  process: command
  groups:
    app: {run: [./app, cooldown], ready: {port: 8000}}
    c1: {run: [./app, client], after: [app]}
    c2: {run: [./app, client], after: [app]}
workload:
  model: mutex
  clients: [c1, c2]
  every: 200ms..400ms
  timeout: 5s
allow: [{reason: mostly_fails}]  # most attempts fall into a cooldown
