version: 2
description: members of the last release are upgraded one by one, and keep cooldowns and history
include: [members.inc.yaml, acting.inc.yaml]
env: {cooldown_ms: 3600000}
cluster:
  configs:
    upgraded:
      run: [musterd, --config, /etc/muster/musterd.yaml]
  config:
    run: [musterd-released, --config, /etc/muster/musterd.yaml]
    events: {remembered: '"result": ?"success"'}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: [base.yaml, acting.yaml]
timeline:
  - {at: 10s, stop: n1}
  - {at: 13s, restart: n1, config: upgraded}
  - {at: 16s, stop: n2}
  - {at: 19s, restart: n2, config: upgraded}
  - {at: 22s, stop: n3}
  - {at: 25s, restart: n3, config: upgraded}
  - {at: 43s, exec: all, run: [musterctl, history, --json], may_fail: true}
expect:
  - {event: file.written, path: /target/acted-*, by: 10s, after: 0s}
  - {event: process.executed, path: musterd, count: 3}
  - {event: remembered, after: 43s}
  - {during: [35s, 43s], leader: any}
