# The leader crashes once a follower has stored n3's promotion, which is a joint change in half of
# the seeds. The next leader gets the same request at once.
version: 2
include:
  - ../../../examples/consensus/etcd-raft/scenario.yaml
  - ../scripted-requests.inc.yaml
seeds: 1..8
parameters:
  requests: n == 3 and remove("n3") or n >= 30 and add("n3")
cluster:
  config:
    events: {change_stored: '^raft entry .* change$'}
network: {latency: 20ms}
timeline:
  - {when: change_stored, after: 4s, nth: 2, crash: leader, for: 100ms}
