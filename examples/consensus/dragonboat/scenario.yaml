version: 2
name: dragonboat
include: ../consensus.inc.yaml
cluster:
  config:
    run: [dragonboat-node]
    leads: {output: ' t(\d+) became leader', until: became follower|Remove for itself}
