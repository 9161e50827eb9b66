version: 2
description: beside a witness, the service survives a power failure of its leader, and keeps running when Redis forgets
include: [members.inc.yaml]
cluster:
  config:
    env: {WITNESS: {n3: "true", default: "false"}}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
          witness: $(WITNESS)
store: {persistence: none, replicas: 1}
timeline:
  - {at: 10s, crash: leader, for: 2s, optional: true}
  - {at: 24s, store: restart}
expect: [{event: serving, count: 2}, {event: serving, of: n3, count: 0}]
