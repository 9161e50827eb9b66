include: sentry.inc.yaml
description: A sample that the network has held back does not count as new when it arrives.
seeds: 1..5
duration: 2m
cluster: {config: {poll_interval: 2s, policy: {grace: 5m}}}
health:
  n3: [{at: 0s, numbers: {position: 400}}]
timeline:
  - {at: 30s, switchover: n1, optional: true}
  - {at: 50s, partition: [[n3], [store]], for: 8s}
  - {at: 53s, health: {n3: {numbers: {position: 500}}}}
  - {at: 54s, crash: n3}
