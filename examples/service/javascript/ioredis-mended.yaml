# The same with the mended worker.
include: [../redis-restarts.inc.yaml]
cluster:
  process: command
  config:
    run: [node, worker-mended.js]
    leads: {output: became leader, until: lost the lock}
    acts: {output: 'job (\d+) done'}
