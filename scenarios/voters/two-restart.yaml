# The leader and one follower crash and are back after a second. They have forgotten what they
# echoed, so both wait for a full lease after their start before they promise anything new,
# although the leader's record is long gone.
include: ../lease.inc.yaml
name: two-restart
description: R5, a voter promises nothing for a lease_ttl after its start
tags: [voter, crash]
duration: 120s
timeline:
  - {at: 30s, for: 10s, crash: n1}
  - {at: 30s, for: 10s, crash: n2}
expect:
  - {by: 62s, after: 40s, leader: any}
eventually: [leader_returns, members_listed, leadership_stable]
