version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  nodes: 2
  config: {run: [perl, proxy.pl]}
  groups:
    db: {run: [perl, database.pl], ready: {output: ready}}
workload:
  {model: kv, clients: [n1, n2], keys: 1, operations: {read: 2, write: 1}, every: 600ms, timeout: 2s, until: 8s}
