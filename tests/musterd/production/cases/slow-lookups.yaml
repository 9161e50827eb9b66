version: 2
description: a lookup that gets no answer delays no probe, shutdown or musterctl beyond their timeouts
include: ../members.inc.yaml
env: {until: 10s, shutdown: 26s, duration: 30s}
cluster:
  config:
    env:
      RES_OPTIONS: timeout:30
      PROBE: {n1: 'url: "http://n3:8008/livez"', default: 'tcp: "n1:8008"'}
    events: {sick: '"probe_failed"', well: '"probe_passed"'}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {addresses: ["store:$(REDIS_PORT)", "$(REDIS_HOST):$(REDIS_PORT)"]}
          api: {listen: "0.0.0.0:8008", token_file: token}
          health: {$(PROBE)}
timeline:
  - {at: 7s, dns: fail, error: timeout, for: 8s}
  - {at: 8s, exec: n1, run: [musterctl, leader, --api, "n2:8008,$(MUSTER_API)"], timeout: 5500ms}
  - {at: 19s, dns: fail, error: timeout}
  - {at: 20s, store: reset}
expect:
  - {event: sick, during: [7s, 14s], count: 3}
  - {event: well, during: [15s, 18s], count: 3}
  - {at: 25s, leader: any}
  - {event: stopped, during: [26s, 28s], count: 3}
