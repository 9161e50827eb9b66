# Install: micromamba create -p ENV -c conda-forge consul; put ENV/bin on PATH
# Needs: consul
version: 2
seeds: 1
duration: 55s
include: [consul.inc.yaml]
timeline:
  - {at: 25s, partition: [[leader], [followers]], for: 8s}
  - {at: 40s, crash: leader, for: 8s}   # for an earlier crash, see lost-node-id.yaml
expect: [{at: 55s, leader: any}, {event: leader_elected, at_least: 3}]
