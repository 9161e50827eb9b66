include: sentry.inc.yaml
description: Every field of a situation changes.
duration: 7m
cluster: {config: {poll_interval: 2s}}
targets:
  issuer: {runs: renew, takes: 5s}
  power: {runs: fence, takes: 1s, result: fail}
health:
  n1: [{at: 0s, numbers: {position: 100}}]
  n2: [{at: 0s, numbers: {position: 200}}]
  n3: [{at: 0s, numbers: {position: 300}}]
timeline:
  - {at: 30s, request: renew, member: n2}
  - {at: 40s, request: fence, member: n2}
  - {at: 45s, tell: ask, member: n3}
  - {at: 50s, anomaly: {type: overheating, severity: 0.9}, on: n2}
  - {at: 60s, health: {all: {system: DEGRADED}}, for: 30s}
  - {at: 100s, crash: follower, for: 60s}
  - {at: 200s, crash: leader, for: 10s}
  - {at: 260s, health: {all: {system: FAILED, numbers: {position: 0}}}, for: 30s}
  - {at: 340s, crash: follower, for: 24.2s}
expect:
  - {result: success, action: renew}
  - {result: failed, action: fence}
