version: 2
duration: 15s
recovery: true
cluster:
  process: command
  groups:
    app: {run: [./app, compaction], ready: {port: 8000}}
    c1: {run: [./app, client], after: [app]}
    c2: {run: [./app, client], after: [app]}
workload:
  model: register
  clients: [c1, c2]
  every: 200ms..400ms
  timeout: 5s
  operations: {read: 1, write: 2}
