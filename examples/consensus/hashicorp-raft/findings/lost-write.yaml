# What follows from ../known/entry-in-foreign-term.yaml if the run continues.
version: 2
include: ../scenario.yaml
seeds: 1..40  # about one in ten fails, and which ones depends on the Go release
parameters:
  known_breaks: all
  request: '{f = "write", key = "k1", value = id}'
workload: {vary: false, concurrency: 1, every: 1ms..600ms, when: null}
timeline:
  - {at: 3s, name: leader, as: old}
  - {after: 3s, when: code.entered, function: dispatchLogs, stall: old, by: 3s}
  - {after: 3s, when: code.entered, function: dispatchLogs, partition: [[old], [followers]], for: 2s}
lenient: true
expect_failure: {writes_durable: sometimes}
