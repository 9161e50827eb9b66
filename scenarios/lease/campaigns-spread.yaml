# Seven nodes at the same distance from the store see each tombstone in the same instant. They do not
# all campaign then: each waits for a part of the jitter that it draws itself, and whoever comes later
# finds the record taken. Without that, each of the five elections would take up to seven campaigns.
version: 2
name: campaigns-spread
description: R12, campaigns are jittered
tags: [lease, shutdown, campaign]
seeds: 1..20
duration: 150s
cluster: {process: muster, nodes: 7}
network: {latency: 2ms}
timeline:
  - {at: 40s, stop: leader, as: first}
  - {at: 60s, stop: leader, as: second}
  - {at: 80s, stop: leader, as: third}
  - {at: 41s, restart: first}
  - {at: 61s, restart: second}
  - {at: 81s, restart: third}
  - {at: 100s, stop: leader, as: fourth}
  - {at: 101s, restart: fourth}
expect:
  - {event: leader_elected, count: 5}
  - {event: campaign, at_most: 12}
eventually: [leader_returns, leadership_stable]
