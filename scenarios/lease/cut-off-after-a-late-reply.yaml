# For two and a half seconds the store's answers do not reach the leader, while its commands get
# through: its renewal is executed and echoed, the acknowledgement comes late. Then the leader
# stands still, past the end of its lease. The lease counts from the sending, so it has ended
# before the voters promise anew.
version: 2
name: cut-off-after-a-late-reply
description: R4, the lease counts from the sending of the renewal, never from its acknowledgement
tags: [lease, pause]
seeds: 1..20
duration: 80s
cluster: {nodes: 3, config: {poll_every: 300ms, request_timeout: 3s, jitter: 50ms}}
timeline:
  - {at: 30s, for: 2500ms, partition: [[store], [leader]], one_way: true}
  - {at: 33s, pause: leader, as: old, for: 25s}
expect:
  - {by: 55s, leader: {not: old}}
  - {by: 75s, event: leader_lost, of: old, at_least: 1}
always: [one_valid_lease, lease_has_majority]
eventually: [leader_returns]
