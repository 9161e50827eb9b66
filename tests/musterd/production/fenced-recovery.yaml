version: 2
description: actions are fenced and keep their cooldown across a failover
include: [members.inc.yaml, acting.inc.yaml]
env: {cooldown_ms: 12000}
cluster:
  commands:
    trigger: [musterctl, trigger, safe_mode, --wait, 1]
    history: [musterctl, history]
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: [base.yaml, acting.yaml]
          recording: $(MUSTER_STATE)/recording.jsonl
store: {replicas: 1}
timeline:
  - {at: 10s, crash: leader, for: 2s, optional: true}
expect: [{event: file.written, path: /target/acted-*, at_least: 2}]
