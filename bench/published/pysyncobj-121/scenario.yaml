# No node dies of an exception (service_runs).
version: 2
duration: 20s
cluster:
  process: command
  nodes: 3
  config: {run: [python3, observed_counter.py]}
  groups:
    reader: {run: [python3, observed_counter.py]}
