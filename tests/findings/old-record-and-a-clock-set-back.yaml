# All members are upgraded while they are down, and Redis goes back to a copy with the record of a leader of 0.1.0. Nobody
# knows the length of that lease, so all wait until the record expires; and the clock of Redis has been set back.
version: 1
name: old-record-and-a-clock-set-back
defends: a record of 0.1.0 whose length nobody knows is waited for until it expires, and no longer
seeds: 1
duration: 80s
cluster: {nodes: 3, config: {lease_ttl: 4000ms, release: 0.1.0}, configs: {newer: {release: this}}}
timeline:
  - {at: 11s, crash: leader}  # hits n3
  - {at: 11s, store: dump}
  - {at: 14s, crash: followers}  # hits n1, n2
  - {at: 15s, restart: all, config: newer}
  - {at: 20s, store: restore}
  - {at: 20s, clock: store, step: -42.601s}
eventually: [leader_returns]
