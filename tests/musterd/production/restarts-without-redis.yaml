version: 2
description: members stop and start while they try to reach Redis, and serve once it is back
include: [members.inc.yaml]
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "redis://store:$(REDIS_PORT)"}
timeline:
  - {at: 9s, store: crash, for: 15s}
  - {at: 12s, stop: n1, for: 1s}
  - {at: 16s, stop: n2, for: 1s}
  - {at: 20s, stop: n3, for: 1s}
expect:
  - {event: stopped, during: [12s, 24s], count: 3}
  - {during: [35s, 43s], leader: any}
fuzz: {often: [dns], count: 3..8}  # few inputs get a DNS fault otherwise
