include: policies.inc.yaml
name: breaker-of-one-action
description: the failures of one action open its own breaker, and no other
seeds: 1..5
cluster: {config: {action_breaker: {failure_threshold: 2}, cooldowns: {activate_cooling: 1}}}
targets:
  cooling: {runs: activate_cooling, result: fail}
  power: {runs: reduce_power_load}
timeline:
  - {at: 30s, every: 10s, count: 3, trigger: activate_cooling}
  - {at: 55s, trigger: reduce_power_load}
expect:
  - {target: power, accepted: 1}
always: [breaker_is_real]
