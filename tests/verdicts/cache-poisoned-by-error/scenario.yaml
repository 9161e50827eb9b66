version: 2
seeds: 1
duration: 15s
recovery: true
cluster:
  process: command
  groups:
    auth: {run: [perl, permissions.pl, auth], ready: {output: ready}}
    app: {run: [perl, permissions.pl], ready: {output: ready}, after: [auth]}
    client: {run: [perl, permissions.pl, client], after: [app]}
workload:
  model: kv
  clients: [client]
  keys: 4
  operations: {read: 1, write: 2}
  every: 100ms..300ms
  timeout: 3s
