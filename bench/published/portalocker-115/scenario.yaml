# One holder at a time. Each node is a process, and all share one directory.
version: 2
duration: 30s
cluster:
  process: command
  nodes: 3
  config:
    run: [python3, temporary_lock.py]
    mounts: {/shared: {volume: locks}}
    leads: {output: entered, until: leaving}
always: [one_leader]
