# Every port of the world, put to the test by the suites that the daemon's ports have to pass, too.
version: 2
name: ports
description: DESIGN 7, a port has one conformance suite for its two twins
seeds: 1..20
duration: 120s
cluster: {process: conformance, nodes: 1}
network: {latency: 1ms..5ms}
health: {n1: [{at: 0s, circuit_breaker: OPEN, failed_components: 2, failures_1h: 7}]}
targets:
  good: {runs: good}
  bad: {runs: bad, result: fail}
  slow: {runs: slow, result: hang}
  guarded: {runs: guarded}
timeline:
  - {at: 1s, command: store, to: n1}
  - {at: 10s, command: disk, to: n1}
  - {at: 15s, command: action, to: n1}
  - {at: 25s, command: clock, to: n1}
  - {at: 30s, for: 5s, store: slow, latency: 20s}
  - {at: 31s, command: store_silent, to: n1}
  - {at: 40s, store: crash}
  - {at: 41s, command: store_gone, to: n1}
  - {at: 45s, for: 9s, disk: full, of: n1}
  - {at: 46s, command: disk_full, to: n1}
  - {at: 50s, for: 5s, partition: [[n1], [health]]}
  - {at: 51s, command: health_gone, to: n1}
expect:
  - {event: step_failed, count: 0}
  - {event: suite_done, count: 8}
