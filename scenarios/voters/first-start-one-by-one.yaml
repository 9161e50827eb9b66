# n1 of a new cluster is started 25 seconds before n2 and n3. If it campaigned alone, it would take an epoch that nobody
# promises, and after the first epoch nobody may form a first state: n2 and n3 could never vote.
version: 2
name: first-start-one-by-one
description: R7, a new cluster may be started one member at a time
seeds: 1..20
duration: 90s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 1ms, crash: [n2, n3]}
  - {at: 25s, restart: [n2, n3], bootstrap: true}
expect:
  - {during: [1ms, 25s], event: campaign, count: 0}
  - {by: 50s, leader: any}
eventually: [leader_returns, members_listed]
