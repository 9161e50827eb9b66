# In 3.5.30, the leader asks each member for its version without a timeout, and waits for that on
# SIGTERM. Run this with that version on PATH, not the one in packages.txt.
# The cause is https://github.com/etcd-io/etcd/issues/13623.
version: 2
include: ../../../examples/servers/etcd.inc.yaml
duration: 75s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [idle]
  config: {run: [sleep, 100],
           resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail}
  groups:
    etcd:
      stop_timeout: 60s
      leads: {output: 'became leader at term (\d+)', term: 1, until: became follower}
      root: shared
      port: auto
      slow_stop: fail
disk: {model: durable}
timeline:
  - {at: 5s, pause: leader}
  - {at: 11s, stop: leader}
expect_failure: service_runs
