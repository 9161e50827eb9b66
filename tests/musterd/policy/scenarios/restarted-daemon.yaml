include: sentry.inc.yaml
description: A daemon that runs again is not SILENT while it waits to join.
seeds: 1..5
duration: 2m
cluster: {config: {poll_interval: 2s}}
timeline:
  - {at: 40s, stop: follower, for: 15s}
expect:
  - {event: target_started, count: 0}
