# The leader dies. The next acquire is held up in the store for six and a half seconds, longer than its attempt
# lives; the store is quick again meanwhile, so its sender has begun another attempt when the first one
# is executed after all. A record of its own, but of an attempt that it no longer stands for: it is not
# led with, as nobody remembers when it was sent, but released.
version: 2
name: older-attempt-arrives
description: R15, a record is recognised by its attempt, not by its owner
tags: [lease, zombie, campaign]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3}
network: {latency: 120ms..160ms}
timeline:
  - {at: 30s, crash: leader, as: old}
  - {after: 31s, when: campaign, for: 1s, store: slow, latency: 6500ms}
expect:
  - {by: 80s, after: 31s, leader: {not: old}}
always: [own_attempt]
