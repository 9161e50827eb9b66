# Three clients ask at once, and each is far from another master.
version: 2
include: system.inc.yaml
seeds: 1..3
duration: 10s
cluster:
  config: {env: {LOCKS: RedlockSemaphore}}
network:
  links:
    n1-master.1: {latency: 50ms}
    n2-master.2: {latency: 50ms}
    n3-master.3: {latency: 50ms}
timeline:
  - {at: 400ms, for: 2s, pause: all}
expect_failure: {limit_holds: sometimes}
