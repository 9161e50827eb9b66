version: 2
description: A disk is compacted, and a failed member is evacuated. Written by a language model.
duration: 3m
cluster:
  config:
    policy: {name: caretaker}
    heartbeat_every: 2s
    poll_interval: 1s
    cooldowns: {compact: 2s, evacuate: 2s, admit: 2s}
  script: require 'caretaker_rules'
targets:
  disks: {runs: compact, takes: 3s, sets: {numbers: {used: 50}}}
  placement: {runs: default, takes: 3s}
health:
  n1: [{at: 0s, numbers: {used: 40}}]
  n2: [{at: 0s, numbers: {used: 50}}]
  n3: [{at: 0s, numbers: {used: 60}}]
timeline:
  - {at: 25s, health: {n2: {numbers: {used: 90}}}}
  - {at: 60s, health: {n3: {system: FAILED}}, for: 20s}
  - {at: 90s, tell: readmit, member: n3}
expect:
  - {event: target_started, action: compact, subject: n2}
  - {event: target_started, action: admit, subject: n3}
