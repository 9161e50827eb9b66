# Two voters, so the store is the authority. It loses everything while n2 is down, who led, and n1 leads with a low epoch.
# n2 comes back and knows higher ones, with a newer ledger and a pause: whoever leads then takes an epoch above those, or it
# could neither act nor be told to resume.
version: 2
name: store-epoch-below-anothers
description: R2, an epoch is above all that any voter knows
seeds: 1..20
duration: 600s
cluster: {process: muster, nodes: 2, config: {authority: store}}
targets: {t: {runs: default, heals: n1}}
health: {n2: [{at: 40s, failed_components: 3}, {at: 90s, healthy: true}], n1: [{at: 160s, failed_components: 3}]}
timeline:
  - {at: 1ms, store: set, key: "{muster:muster}:epoch", value: "100"}
  - {at: 1s, crash: n1}
  - {at: 2s, for: 130s, partition: [[n2], [t]]}
  - {at: 100s, crash: n2}
  - {at: 101s, store: flushall}
  - {at: 102s, restart: n1}
  - {at: 135s, restart: n2}
eventually: [leader_returns]
expect:
  - {by: 590s, after: 150s, event: action_started}
