# The connection of each member breaks as it bids for the lead, and the bid is lost with it. Nobody knows that, and an
# attempt may take 20 s. Found by muster fuzz.
version: 2
name: every-bid-unanswered
description: R11, a bid without an answer is given up after a lease_ttl
tags: [lease, store]
seeds: 1..20
duration: 40s
cluster: {nodes: 3, config: {lease_ttl: 6s, confirm_timeout: 20s}}
network: {latency: 20ms}
timeline:
  - {when: campaign, of: n1, for: 1s, partition: [[n1], [store]]}
  - {when: campaign, of: n1, then: 1ms, reset: n1}
  - {when: campaign, of: n2, for: 1s, partition: [[n2], [store]]}
  - {when: campaign, of: n2, then: 1ms, reset: n2}
  - {when: campaign, of: n3, for: 1s, partition: [[n3], [store]]}
  - {when: campaign, of: n3, then: 1ms, reset: n3}
eventually: [leader_returns]
