# A leader on the origin's wire stands still, and hears of its last renewal when that is over. It was held up.
version: 2
name: renewal-heard-after-its-end
description: steps_down_in_time judges nobody who was held up
seeds: 1..20
duration: 70s
cluster: {nodes: 1, config: {coordinator: {wire: astra}}}
network: {latency: 100ms}
timeline:
  - {at: 15.5s, for: 50s, pause: leader}  # hits n1
