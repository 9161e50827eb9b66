version: 2
description: each kind of probe works, and an unhealthy leader hands over
include: [members.inc.yaml]
cluster:
  config:
    env:
      PROBE:
        n1: 'url: "http://n2:8008/livez"'
        n2: 'tcp: "n1:8008"'
        n3: 'command: [test, "!", -e, /run/sick]'
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
          api: {listen: "0.0.0.0:8008", token_file: token}
          health: {$(PROBE), failure_threshold: 2}
          health_failover: node
          health_recovery_time: 2s
timeline:
  - {at: 9s, exec: leader, run: [musterctl, switchover, n3], may_fail: true, optional: true}
  - {at: 14s, exec: n3, run: [touch, /run/sick], may_fail: true}
expect:
  - {at: 14s, leader: n3}
  - {during: [22s, 43s], leader: n1}
