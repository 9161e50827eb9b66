# One holder at a time. Each node is a process, and all share one directory.
version: 2
duration: 30s
cluster:
  process: command
  nodes: 3
  config:
    run: [node, lockfile_worker.js]
    mounts: {/shared: {volume: locks}}
    leads: {output: entered, until: leaving}
always: [one_leader]
fuzz:
  often: [crash, stop, pause, slow, stall]
  without: [others]
  length: 1ms..2s  # a holder that stalls for longer than `stale` loses the lock by design
