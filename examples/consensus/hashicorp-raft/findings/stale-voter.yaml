# n2 is down while n1 rejoins and the leader n3 leaves. n1 has the longer log and needs n2's vote,
# but is no voter in n2's configuration.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  request: >-
    id <= 60 and {f = "transfer", key = "cluster", value = "n3"} or
    id <= 100 and {f = "remove", key = "cluster", value = "n1"} or
    id <= 130 and {f = "read", key = "k1"} or
    id <= 160 and {f = "add", key = "cluster", value = "n1"} or
    id <= 190 and {f = "remove", key = "cluster", value = "n2"} or
    id <= 220 and {f = "remove", key = "cluster", value = "n3"} or
    {f = "add", key = "cluster", value = "n2"}
cluster:
  config:
    events: {back: 'command=AddVoter server-id=n1'}
workload: {vary: false}
timeline:
  - {when: back, crash: n2, for: 6s}
lenient: true
expect_failure: recovery
