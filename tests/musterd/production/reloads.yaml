version: 2
description: members change lease_ttl by reloading, one at a time
include: [members.inc.yaml]
cluster:
  script: require "promises" {lease = 8000}
  commands:
    shorten: [sh, -e, /etc/muster/change, 'lease_ttl: 4s']
    lengthen: [sh, -e, /etc/muster/change, 'lease_ttl: 8s']
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: [base.yaml, change.yaml]
          store: {url: "$(REDIS_URL)"}
      /etc/muster/change.yaml: {text: 'lease_ttl: 6s'}
      /etc/muster/change:
        text: |
          cd /etc/muster
          echo "$1" >change.$$
          sync change.$$
          mv change.$$ change.yaml
          exec musterctl reload --wait 2
timeline:
  - {at: 9s, exec: [n1, n2], run: shorten, may_fail: true}
  - {at: 12s, exec: n3, run: lengthen, may_fail: true}
  - {at: 15s, exec: leader, run: switchover, may_fail: true, optional: true}
  - {at: 20s, exec: all, run: lengthen, may_fail: true}
expect:
  - {event: exec.succeeded, at_least: 6}
  - {event: serving, count: 2}
