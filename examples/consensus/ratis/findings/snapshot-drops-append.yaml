# n1 installs a snapshot while a write waits for its log worker, and never appends again.
version: 2
include: ../scenario.yaml
seeds: 1..3
parameters:
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1ms, pause: n1, for: 1200ms}  # so that another node leads
  # The worker stalls while it purges, so the next write stays in its queue.
  - {when: file.removed, path: "current/log_*", of: n1, stall: n1, for: 6s}
  - {when: file.removed, path: "current/log_*", of: n1, then: 700ms, partition: [[n1], [n2, n3]], for: 3s}
lenient: true
expect_failure: {recovery: sometimes}
