# n3 is demoted now and then, and its reply completes the quorum of a read.
version: 2
include: ../scenario.yaml
seeds: 1..2
parameters:
  known_breaks: none
  request: >-
    id % 8 == 0 and {f = "remove", key = "cluster", value = "n3"} or
    id % 16 == 7 and {f = "add", key = "cluster", value = "n3"} or {f = "read", key = "k1"}
workload: {vary: false}
lenient: true
expect_failure: {raft_read_quorum: sometimes}
finding:
  format: 4
  scenario: hashicorp-raft
  property: raft_read_quorum
  message: n1 counts non-voters toward the quorum for a read
