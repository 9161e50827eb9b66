# Two voters, whose authority is the store, grow to three, one restarted after the other. Then the voters are the authority,
# and need a durable state: the two have one, though nobody has promised anything yet.
version: 2
name: two-to-three
description: R8, a third voter joins two
seeds: 1..20
duration: 400s
cluster: {nodes: 3, voters: 2, next: [n1, n2, n3]}
network: {latency: 1ms..5ms}
timeline:
  - {at: 30s, stop: n3}
  - {at: 32s, restart: n3, electorate: next}
  - {at: 33s, voter_init: n3, floor: 100}
  - {at: 90s, stop: n2}
  - {at: 92s, restart: n2, electorate: next}
  - {at: 94s, voter_init: n2, floor: 100}
  - {at: 160s, stop: n1}
  - {at: 162s, restart: n1, electorate: next}
  - {at: 164s, voter_init: n1, floor: 200}
expect:
  - {by: 400s, after: 250s, leader: any}
always: [one_valid_lease, one_leader_per_epoch]
eventually: [leader_returns]
