# n3 raises its term behind a partition, and is removed, which is a demotion in a third of the seeds.
# Afterwards, its replies depose each leader before the other voter can answer.
version: 2
include:
  - ../../../examples/consensus/hashicorp-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 4..15
parameters:
  requests: n == 5 and remove("n3")
cluster:
  config:
    env: {PRE_VOTE: 0}
timeline:
  - {at: 300ms, partition: [[n3], [n1, n2]], for: 10s}
  - {at: 9s, link: n1-n2, latency: 50ms}
