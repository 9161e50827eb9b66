# The store's clock falls back by an hour while a leader renews: the next renewal sets its end anew,
# and nothing happens. Neither is anything lost when it drifts.
include: ../lease.inc.yaml
name: store-clock-back
description: R5, the store's clock is nobody's clock
tags: [clock, store]
duration: 120s
store: {drift: -20000ppm}
timeline:
  - {at: 30s, clock: store, step: -1h}
expect:
  - {event: leader_lost, count: 0}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, members_listed, leadership_stable]
