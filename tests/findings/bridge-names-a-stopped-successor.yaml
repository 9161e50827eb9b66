# A bridge hands over to one that has stopped. The legacy member campaigns when the name has left the lock.
# Found by muster fuzz.
version: 2
name: bridge-names-a-stopped-successor
description: a legacy member waits for a successor only for the leader's confirm_timeout
seeds: 13
duration: 90s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
timeline:
  - {at: 0s, crash: all}
  - {at: 1s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30s, restart: all}
  - {at: 70s, switchover: n2}
  - {at: 80s, stop: any}
  - {at: 82s, switchover: n3}
