# The leader hands over to a paused member, and restarts with a longer lease_ttl. Its tombstone expires by the old one.
# Found by muster fuzz.
version: 2
name: former-leader-returns-with-a-longer-lease
description: the turn of a successor lasts as the config of the handover says
seeds: 1
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, confirm_timeout: 20s}
  configs: {longer: {lease_ttl: 8s}}
timeline:
  - {at: 14s, switchover: n2}
  - {at: 14s, pause: n2}
  - {at: 15s, stop: n3}
  - {at: 16s, restart: n3, config: longer}
