version: 2
seeds: 1..100
duration: 3m
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 30s, for: 30s, crash: leader, as: first}
  - {at: 80s, for: 30s, partition: [[leader], [followers, store]]}       # store is Redis
  - {at: 120s, health: {follower: {failed_components: 2}}}
expect:
  - {after: 30s, by: 51s, leader: {not: first}}                          # another node takes over
  - {after: 120s, by: 3m, action: safe_mode, result: success, count: 1}  # recovery runs once
always: [one_valid_lease]                                                # never two leaders
