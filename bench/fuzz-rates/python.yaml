# Three redis-py workers on the fake Redis.
version: 2
duration: 30s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [app1, app2, app3]
  config:
    time: virtual
    run: [/usr/bin/python3, ../../examples/service/python/worker_mended.py]
    leads: {output: became leader, until: lost the lock}
    acts: {output: 'job (\d+) done'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
disk: {model: durable}
store: {persistence: none}
always: [no_job_twice]
