# Only lease_ttl is written, so the other times follow it. The followers get the longer lease first. At their own
# pace they would answer the leader's renewals too late for its short one.
include: ../lease.inc.yaml
name: lease-ttl-raised-sixfold
description: a voter answers as often as the lease that it backs needs, whatever its own times are
tags: [settings]
duration: 200s
cluster: {config: {lease_ttl: 5s}, configs: {longer: {lease_ttl: 30s}}}
timeline:
  - {at: 20s, switchover: n3, optional: true}
  - {at: 30s..33s, stop: n1}
  - {at: 40s..43s, restart: n1, config: longer}
  - {at: 80s..83s, stop: n2}
  - {at: 90s..93s, restart: n2, config: longer}
expect:
  - {during: [25s, 200s], leader: n3}
  - {after: 25s, event: leader_lost, count: 0}
