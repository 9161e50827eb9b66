# The leader cannot reach a target, and the members that can are unhealthy. They would hand the leadership back.
version: 2
name: stuck-beside-the-unhealthy
description: R12, handovers for targets and for health do not alternate
tags: [health, handover]
seeds: 1..20
duration: 200s
cluster: {nodes: 3, config: {health_failover: node, poll_interval: 5s}}
network: {latency: 1ms..5ms}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 45s, for: 100s, partition: [[leader], [modes]]}
  - {at: 50s, health: {followers: {system: FAILED, failed_components: 3}}}
expect:
  - {event: stuck, by: 145s}
  - {event: leader_elected, count: 1}
eventually: [leader_returns, leadership_stable]
