# From the origin's wire to the native one, member by member, the origin's leader last. While a majority
# is still on the origin's wire its leader leads by the lock; with the last one restarted a bridge leads
# with lease and lock. When every voter's native record is there the lock is let go, and then the bridges
# are restarted as native members. The last voter to come has to be let in, as the cluster has an epoch by then.
include: bridge.inc.yaml
name: migration-from-astra
description: from the origin's wire to the native one there are never two leaders
duration: 260s
targets: {safe: {runs: safe_mode}}
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 25s, trigger: safe_mode}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 80s, stop: n1}
  - {at: 82s, restart: n1, config: bridge}
  - {at: 150s, stop: n1}
  - {at: 152s, restart: n1, config: native}
  - {at: 180s, stop: [n2, n3]}
  - {at: 182s, restart: [n2, n3], config: native}
expect:
  - {during: [2s, 79s], leader: any}
  - {by: 110s, after: 82s, leader: any}
  - {by: 100s, after: 82s, event: wire_settled, at_least: 3}
  - {at: 149s, leader: any}
  - {at: 149s, event: leader_elected, count: 3} # the third lets n1 back the leader
  - {by: 240s, after: 182s, leader: any}
always: [one_valid_lease, one_leader_per_epoch, lease_has_majority, no_stale_effect]
