include: sentry.inc.yaml
description: The others forget the role of a witness that returns as a host.
duration: 7m
cluster:
  config: {poll_interval: 2s}
  configs: {witness: {nodes: [n3], witness: true}, host: {witness: false}}
timeline:
  - {at: 60s, stop: n3}
  - {at: 65s, restart: n3, config: host}
  - {at: 2m, crash: n3}
  - {at: 5m, stop: n1, for: 3s}
  - {at: 6m, stop: n2, for: 3s}
expect:
  - {after: 2m, event: target_started, action: fence, subject: n3}
