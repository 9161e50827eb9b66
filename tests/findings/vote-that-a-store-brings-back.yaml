# A store that is restored says again what n1 said in its former life, and a decision counts it.
# `decision_agreed` went by when the vote was written. Found by muster fuzz.
version: 2
name: vote-that-a-store-brings-back
description: a vote that the store brings back of its past counts from then on
seeds: 1..30
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 7s, renew_every: 1500ms, renew_deadline: 5s, poll_every: 400ms, heartbeat_every: 1s, poll_interval: 2s}
timeline:
  - {at: 4s, health: {n1: {circuit_breaker: UNKNOWN}}}
  - {at: 4s, health: {n3: {failed_components: 2}}}
  - {at: 9s, for: 1s, stop: n1}
  - {at: 10s, store: dump}
  - {at: 14.5s, store: restore}
