# A store that takes no writes refuses a candidate's record and its ledger. Both are sent again after
# each reading, of which there are many while an attempt is confirmed. Found by muster fuzz.
version: 2
name: refused-twice-a-reading
description: R11 as it is judged, a reading may lead to two commands where a ledger is handed on
seeds: 1..5
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms,
           heartbeat_every: 1200ms}
timeline:
  - {at: 12.2s, trigger: safe_mode}
  - {at: 14s, crash: n2}
  - {at: 19.65s, store: answer, error: READONLY}
