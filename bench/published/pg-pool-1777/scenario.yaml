# No acknowledged note is lost, and writes succeed again after the faults.
version: 2
include: ../../../examples/servers/postgres.inc.yaml
duration: 20s
cluster:
  nodes: [app]
  config: {run: [node, pooled_notes.js], ready: {port: 8000}, restart_after: 1s}
  groups:
    client: {idle: true}
workload:
  write: {url: 'app:8000/$ID', method: POST}
  read: {url: 'app:8000'}
  clients: [client]
  every: 1s
