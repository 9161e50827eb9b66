version: 2
description: members find the primary behind a replica, each time they start
include: [members.inc.yaml, replicated.inc.yaml]
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {addresses: [redis1, redis2]}
timeline:  # the fuzzer aims few faults at the first start
  - {at: 12s, stop: n1, for: 1s}
  - {at: 15s, stop: n2, for: 1s}
  - {at: 18s, stop: n3, for: 1s}
expect:
  - {event: serving, during: [0s, 12s], count: 1}
  - {during: [30s, 43s], leader: any}
