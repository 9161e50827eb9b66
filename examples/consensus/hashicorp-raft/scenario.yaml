version: 2
name: hashicorp-raft
include: ../consensus.inc.yaml
cluster:
  config:
    run: [hashicorp-raft-node]
    leads: {output: 'election won: term=(\d+)', until: entering follower state}
