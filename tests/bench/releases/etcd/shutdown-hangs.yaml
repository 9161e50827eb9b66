# The leader asks each member for its version without a timeout, and waits for that on SIGTERM.
# The cause is https://github.com/etcd-io/etcd/issues/13623.
version: 1
include: system.inc.yaml
duration: 75s
cluster:
  groups:
    etcd: {stop_timeout: 60s}
timeline:
  - {at: 5s, pause: leader}
  - {at: 11s, stop: leader}
expect_failure: service_runs
