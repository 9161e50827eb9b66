# Somebody overwrites what a member has published of its settings. The others go on with what they read before, and the
# member publishes it again.
version: 2
description: R4 and R5, garbled settings change no lease and no vote
tags: [settings]
seeds: 1..20
duration: 80s
timeline:
  - {at: 30s, store: set, key: "{muster:muster}:settings:n2", value: "M nonsense lease_ttl=1"}
  - {at: 45s, crash: leader}
expect:
  - {by: 70s, after: 45s, leader: any}
