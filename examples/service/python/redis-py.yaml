# Three real workers, and a Redis that restarts empty. Needs python3-redis: muster run redis-py.yaml
include: [../redis-restarts.inc.yaml]
cluster:
  process: command
  config:
    time: virtual
    run: [python3, worker.py]
    leads: {output: became leader, until: lost the lock}
    acts: {output: 'job (\d+) done'}
