version: 2
description: a leader whose disk takes no writes says so and hands over, and recovers with the disk
include: [../members.inc.yaml, ../acting.inc.yaml]
env: {until: 20s, shutdown: 34s, duration: 37s, cooldown_ms: 4000}
cluster:
  config:
    events: {gave_up: '"stuck"', unrecorded: '"recording_failed"', repaired: '"disk_recovered"'}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: [base.yaml, acting.yaml]
          recording: $(MUSTER_STATE)/recording.jsonl
timeline:
  - {at: 8s, name: leader, as: old}
  - {at: 8s, disk: read_only, on: old, for: 19s}
expect:
  - {event: gave_up, of: old}
  - {event: unrecorded, of: old}
  - {at: 26s, leader: {not: old}}
  - {event: file.written, path: /target/acted-2-*, after: 8s, by: 27s}
  - {event: repaired, of: old, after: 27s}
  - {event: process.executed, path: musterd, count: 3}
