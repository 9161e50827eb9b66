# For four seconds the leader loses every second answer of the store, with the connection: those of
# renewals, too. It reads the record before it writes again and never loses the lease over it.
include: ../lease.inc.yaml
name: lost-renew-ack
description: R11 and R15, a renewal without an answer is repeated at the lease's own pace
tags: [lease, store]
duration: 60s
timeline:
  - {at: 30s, store: lose_reply, of: leader}
  - {at: 30500ms, store: lose_reply, of: leader}
  - {at: 31500ms, store: lose_reply, of: leader}
  - {at: 32s, store: lose_reply, of: leader}
  - {at: 33s, store: lose_reply, of: leader}
  - {at: 33500ms, store: lose_reply, of: leader}
  - {at: 34s, store: lose_reply, of: leader}
expect:
  - {event: reset, at_least: 4}
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
always: [unknown_read_first]
eventually: [leader_returns, leadership_stable]
