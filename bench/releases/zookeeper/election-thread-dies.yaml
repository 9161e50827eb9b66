# The thread that receives votes checks `self.leader` for null, and then reads it again. If the
# leader steps down in between, the thread dies, and that server never joins a quorum again.
version: 2
include: ../../fuzz-rates/zookeeper.yaml
seeds: 2
timeline:
  - {at: 2s, pause: n2, for: 8s}
  - {at: 2s, reset: n1}  # it sends a vote to n3, which loses its quorum
  - {after: 2s, when: code.entered, line: 'FastLeaderElection.java:443', of: n3, stall: n3, by: 3s}
cluster:
  config:
    events: {peer_state: 'Peer state changed: (.*)'}
  script: |
    local state
    eventually("n3_rejoins", function(e)
      if e.event == "peer_state" and e.member == "n3" then state = e[1] end
      if e.event == "end" then return state ~= "looking" end
    end)
expect_failure: n3_rejoins
