include: sentry.inc.yaml
description: A witness that is down stays a witness, although its settings expire and both hosts restart.
duration: 9m
cluster:
  config: {poll_interval: 2s}
  configs: {witness: {nodes: [n3], witness: true}}
timeline:
  - {at: 1m, crash: n3}
  - {at: 5m, stop: n1, for: 3s}
  - {at: 7m, stop: n2, for: 3s}
expect:
  - {event: target_started, count: 0}
  - {after: 7m, event: leader_elected}
