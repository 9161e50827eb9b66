seeds: 1..8
parameters:  # n1 leads, is asked to hand over to n3 while that is down, and later leads again
  request: >-
    id % 2 == 0 and {f = "write", key = "k1", value = id} or
    {f = "transfer", key = "cluster", value = id > 100 and id < 180 and "n3" or "n1"}
workload: {concurrency: 3, every: 1ms..600ms, when: null}
timeline:
  - {at: 2500ms, for: 6s, crash: n3}
  - {at: 5500ms, for: 1s, partition: [[n1], [n2]]}
