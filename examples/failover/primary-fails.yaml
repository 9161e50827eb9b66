version: 2
description: The primary fails. It is fenced, and the standby with the least lag takes over.
duration: 3m
cluster:
  config: {include: failover-settings.yaml}
  script: require 'databases'
targets:
  power: {runs: fence, takes: 2s, heals: subject, sets: {numbers: {writable: 0}}}  # back read-only
  promotion: {runs: promote, takes: 2s, sets: {numbers: {writable: 1}}}
  replication: {runs: default, takes: 2s}
health:
  n1: [{at: 0s, numbers: {writable: 1, position: 500}}]
  n2: [{at: 0s, numbers: {writable: 0, position: 400}}]
  n3: [{at: 0s, numbers: {writable: 0, position: 450}}]
timeline:
  - {at: 40s, health: {n1: {system: FAILED}}}
expect:
  - {event: target_started, action: promote, subject: n3}
  - {event: target_started, action: follow, subject: n2}
always: [one_writable, least_lag]
