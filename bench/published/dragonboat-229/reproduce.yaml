seeds: 1..4
parameters:
  request: '{f = id < 60 and "remove" or "add", key = "cluster", value = "n3"}'
workload: {concurrency: 3, every: 1ms..600ms, when: null}
timeline:  # a worker takes its reference after the replica has closed, and before the next one starts
  - {when: code.entered, line: "engine.go:503", of: n3, stall: n3, by: 6s}
  - {when: code.entered, function: NodeHost.StartCluster, after: 1s, of: n3, stall: n3, by: 5s}
