# While n3 is down, entry 11 demotes it and triggers a snapshot. It is promoted, and then the majority
# needs it. The demotion is a joint change in half of the seeds.
version: 2
include:
  - ../../../examples/consensus/etcd-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..8
parameters:
  requests: n <= 8 and write(id) or n == 9 and remove("n3") or n == 12 and add("n3")
timeline:
  - {at: 300ms, crash: n3, for: 5s}
  - {at: 5300ms, crash: leader, until_progress: true}
