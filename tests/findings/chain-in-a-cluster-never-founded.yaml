# n2 is down from the start, so n1 has no vote, and starts no action while it waits for one. `chains_followed` and
# `anomalies_answered` demanded the step at once. Found by muster fuzz.
version: 2
name: chain-in-a-cluster-never-founded
description: a new voter owes a local action only once it has its vote
seeds: 1..10
duration: 30s
lenient: true
cluster:
  nodes: 2
  config:
    authority: voters
    recovery_policies: {power_fault: {escalation_chain: [{action: cache_purge}]}}
timeline:
  - {at: 0s, crash: n2}
  - {at: 9s, anomaly: {type: power_fault, severity: 0.85}, on: n1}
eventually: [chains_followed, anomalies_answered]
