# The leader is asked to shut down. It drains, leaves a tombstone that names its own record, and
# only then stops. The tombstone frees the voters of R5's wait: the next leader comes in less than
# one renew_every, not after a lease_ttl, and the old one comes back as a follower.
include: ../lease.inc.yaml
name: graceful-stop
description: R12, a planned handover takes less than one renew_every
tags: [lease, shutdown]
duration: 90s
timeline:
  - {at: 30s, stop: leader, as: old}
  - {at: 50s, restart: old}
expect:
  - {by: 30500ms, event: released, of: old}
  - {by: 31s, event: stopped, of: old}
  - {by: 33s, after: 30500ms, leader: {not: old}}
  - {during: [33s, 90s], leader: {not: old}}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, members_listed, leadership_stable]
