include: sentry.inc.yaml
description: A timer of 30 minutes fires at most a few minutes late, although every machine boots meanwhile.
duration: 35m
cluster: {config: {policy: {grace: 1m}}}
timeline:
  - {at: 23m, crash: n1, for: 10s}
  - {at: 24m, crash: n2, for: 10s}
  - {at: 25m, crash: n3, for: 10s}
  - {at: 26m, step_down: leader}
expect:
  - {at: 30m, event: target_started, count: 0}
  - {event: target_started, action: renew, count: 1}
