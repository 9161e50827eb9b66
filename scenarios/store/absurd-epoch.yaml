# Somebody has written nonsense to the key of the epochs. No record could be read that counts on from there, and nothing
# could be above it: the count goes on from what the voters know.
version: 2
name: absurd-epoch
description: R2, one absurd number ends no elections
seeds: 1..5
duration: 100s
cluster: {process: muster, nodes: 3}
timeline:
  - {at: 40s, store: set, key: "{muster:muster}:epoch", value: "18446744073709551615"}
  - {at: 50s, crash: leader}
  - {at: 75s, store: set, key: "{muster:muster}:epoch", value: "9007199254740991"}
expect:
  - {by: 73s, after: 60s, leader: any}
eventually: [leader_returns]
