# The only voter asks for the leader record, and the store refuses writes for a fifth of a second. Its
# acquire was surely not executed, so it is given up at once and not after confirm_timeout: the next
# campaign comes a poll_every later.
version: 2
name: acquire-refused
description: R10, what was surely not executed is not waited for
tags: [lease, errors, campaign]
seeds: 1..20
duration: 60s
cluster: {process: muster, nodes: 1, config: {authority: voters}}
timeline:
  - {when: campaign, for: 200ms, store: answer, error: READONLY}
expect:
  - {by: 17s, event: store_error, at_least: 1}
  - {by: 20s, leader: n1}
eventually: [leader_returns]
