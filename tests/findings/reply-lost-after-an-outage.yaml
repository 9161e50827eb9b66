# Redis comes back just as it is to lose a reply. That fault strikes later, with the first request, and costs a connection.
# The time for an election counts from there.
# Found by muster fuzz.
version: 2
name: reply-lost-after-an-outage
description: a reply that is lost after the last entry of the timeline is still a fault
seeds: 1..10
duration: 55s
cluster: {nodes: 3, config: {authority: store, lease_ttl: 4s}, configs: {voters: {authority: voters}}}
store: {replicas: 1}
eventually: [leader_returns]
timeline:
  - {at: 5s, stop: n1}
  - {at: 7s, restart: n1, config: voters}
  - {at: 9s, stop: n2}
  - {at: 11s, restart: n2, config: voters}
  - {at: 20s, for: 20s, store: stale_address}
  - {at: 30s, crash: n3}
  - {at: 30s, store: demote}
  - {at: 30s, restart: n3, config: voters}
  - {at: 40s, store: lose_reply}
