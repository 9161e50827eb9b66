# A member stands still while its twin starts, and their subscriptions die in silence. They part only when they have
# noticed that, up to 10 s later. `twins_part` did not wait for so long. Found by muster fuzz.
version: 2
name: twins-without-a-subscription
description: R9, twins need a subscription to part
seeds: 1..20
duration: 18s
lenient: true  # the run ends before the property may judge
cluster: {nodes: 3, config: {poll_every: 600ms, heartbeat_every: 600ms}}
assumptions: {unique_ids: false}
timeline:
  - {at: 8s, for: 3s, pause: n1}
  - {at: 8s, twin: n1}
  - {at: 10s, reset: all, silent: true, connection: subscription}
eventually: [twins_part]
