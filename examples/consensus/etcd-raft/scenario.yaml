version: 2
name: etcd-raft
include: ../consensus.inc.yaml
cluster:
  config:
    run: [etcd-raft-node]
    leads: {output: 'became leader at term (\d+)', until: became follower}
