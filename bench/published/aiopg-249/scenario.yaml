# Messages arrive again after the faults.
version: 2
include: ../../../examples/servers/postgres.inc.yaml
duration: 20s
cluster:
  nodes: [app]
  config: {run: [python3, subscriber.py], ready: {port: 8000}, restart_after: 1s}
  groups:
    client: {idle: true}
allow: [{reason: uncaught_error}]  # by design, any error ends the program
workload:
  commands:
    - {on: client, run: {url: 'app:8000'}, every: 1s, timeout: 2s}
