# n3 restarts at another address, and the leader n2 leaves. n1 still has a connection to the old
# address from its own time as leader, and sends its votes and vote requests there.
version: 2
include: ../scenario.yaml
seeds: 1
parameters:
  request: >-
    id <= 50 and {f = "transfer", key = "cluster", value = "n1"} or
    id <= 100 and {f = "transfer", key = "cluster", value = "n2"} or
    {f = "write", key = "k1", value = id}
workload: {vary: false, until: 5s}
timeline:
  - {at: 5s, crash: n3, address: new, for: 1s}
  - {at: 7s, pause: n2, until_progress: true}
lenient: true
expect_failure: majority_works
