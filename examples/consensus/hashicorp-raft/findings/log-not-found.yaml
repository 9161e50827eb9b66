# What follows from ../known/late-snapshot.yaml if the run continues.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  known_breaks: all
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false}
timeline:
  - {at: 1ms, crash: n3, for: 3s}
  - {after: 3s, when: code.entered, line: 'net_transport.go:707', of: n3, stall: n3, by: 2300ms}
lenient: true
expect_failure: service_runs
