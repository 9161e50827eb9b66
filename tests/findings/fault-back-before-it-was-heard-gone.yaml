# A slow process hears of a fault when it has been over for longer than two polls, and refuses to act on it: others lead.
# At that moment the fault comes back. To the process it is the same one, of which it has said all that there is to say;
# `faults_answered` wanted a second word. Found by muster fuzz.
version: 2
name: fault-back-before-it-was-heard-gone
description: a fault is another one when its process has heard that the first was gone
seeds: 1..4
duration: 31s
cluster:
  nodes: 3
  config: {renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 600ms,
           heartbeat_every: 1s, poll_interval: 600ms}
timeline:
  - {at: 17s, for: 10s, slow: n3, by: 2.5s}
  - {at: 24s, for: 2s, health: {n3: {accuracy: 0.5}}}
  - {when: action_skipped, health: {n3: {accuracy: 0.5}}}
eventually: [faults_answered]
