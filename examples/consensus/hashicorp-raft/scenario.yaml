version: 2
name: hashicorp-raft
include: ../consensus.inc.yaml
parameters:
  # These are too frequent to end a run. Each has a scenario in known/.
  known_breaks: raft_read_quorum.non_voters raft_handover.new_voter raft_sends_own_log.deposed
cluster:
  config:
    run: [hashicorp-raft-node]
    leads: {output: 'election won: term=(\d+)', until: entering follower state}
