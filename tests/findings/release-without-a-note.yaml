# n2 loses the legacy lock while its acquire is in flight, and releases the record that it gets. The reply is lost, so no note
# reports the release, and `voter_waits` took the next promise for an early one. Found by muster fuzz.
version: 2
name: release-without-a-note
description: a tombstone frees the voters, even if its sender never learns that it arrived
seeds: 7
lenient: true
duration: 70s
cluster:
  nodes: 3
  config: {coordinator: {wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}, poll_every: 700ms}}
network: {latency: 5417us..32503us}
timeline:
  - {at: 10s, stop: [n2, n3]}
  - {at: 11s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 30s, stop: n1}
  - {at: 30.7s, for: 32s, pause: followers}  # hits n2, n3
  - {at: 40s, crash: leader}
  - {at: 62.73s, store: lose_reply}
