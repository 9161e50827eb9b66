# There are two of n3, so one of them refuses: it says so, and does nothing any more, whatever its health calls
# for. `faults_answered` waited for its answer. Found by muster fuzz.
version: 2
name: refused-member-answers-nothing
description: a member that has refused owes no answer
seeds: 1..20
duration: 40s
cluster: {nodes: 3, config: {poll_every: 200ms, poll_interval: 800ms, thresholds: {circuit_open_duration: 0s}}}
assumptions: {unique_ids: false}
timeline:
  - {at: 5s, health: {n3: {circuit_breaker: OPEN}}}
  - {at: 5.5s, store: flushall}
  - {at: 5.7s, twin: n3}
  - {at: 20s, health: {n1: {circuit_breaker: OPEN}}}  # so that something is judged in any case
eventually: [faults_answered]
