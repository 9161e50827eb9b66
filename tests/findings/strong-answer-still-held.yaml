# The second report comes between the preparation and the start of the first one's action, and waits for its end. While it
# waits, the weaker answer to the third is rightly dropped. `anomalies_answered` took that start for its answer. Found by muster fuzz.
version: 2
name: strong-answer-still-held
description: an action that was prepared before a report does not answer it
seeds: 1..10
duration: 35s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, phases: {PAYLOAD_OPS: {}}, advanced: {verification_delay_seconds: 6}}
targets: {things: {runs: default, takes: 2s}}
timeline:
  - {at: 15.9s, anomaly: {type: power_fault, severity: 0.9, confidence: 1}}
  - {at: 15.9s, anomaly: {type: power_fault, severity: 0.9, confidence: 1}}
  - {at: 17s, anomaly: {type: power_fault, confidence: 0.9}}
eventually: [anomalies_answered]
