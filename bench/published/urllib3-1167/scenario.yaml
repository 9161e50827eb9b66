# Requests succeed again after the faults.
version: 2
duration: 20s
cluster:
  process: command
  nodes: [app]
  config: {run: [python3, gateway.py], ready: {port: 8000}, restart_after: 1s}
  groups:
    backend: {run: [python3, -m, http.server, 8000], ready: {port: 8000}}
    client: {idle: true}
workload:
  commands:
    - {on: client, run: {url: 'app:8000'}, every: 1s, timeout: 2s}
