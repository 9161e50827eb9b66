# A bridge has asked for the leadership, and a connection breaks before the answer. Then the origin's lock is lost. The
# attempt ends with it, and the record that it has left behind is given back. `own_attempt` wanted it to wait.
version: 2
name: lock-lost-while-it-asks
description: a bridge that loses the origin's lock ends its attempt
seeds: 1..20
duration: 60s
cluster:
  nodes: 2
  config: {authority: store, coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
network: {latency: 100ms..240ms}
timeline:
  - {at: 10s, stop: [n2]}
  - {at: 11s, restart: [n2], config: bridge}
  - {at: 30s, stop: n1}
  - {when: origin_lock, after: 30s, then: 300ms, store: reset}
  - {when: origin_lock, after: 30s, then: 310ms, store: evict, key: resilience:leader}
