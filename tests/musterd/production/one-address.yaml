version: 2
description: the service survives a power failure of its leader, and a Redis that forgets
include: [members.inc.yaml]
seeds: 1
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
store: {persistence: none, replicas: 1}
timeline:
  - {at: 10s, crash: leader, for: 2s, optional: true}
  - {at: 20s, store: restart}
expect: [{event: serving, count: 2}]  # the second leader restores its record, and goes on
