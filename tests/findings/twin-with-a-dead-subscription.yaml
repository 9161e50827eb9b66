# n3 stands still, and a second process of its name starts. The newcomer's subscription dies without a word, so it does
# not hear the questions that n3 asks when it wakes up. Each reads only its own record. The newcomer asks by itself once it
# hears the channel again.
version: 2
name: twin-with-a-dead-subscription
description: R9, twins part although one of them heard nothing while the other asked
seeds: 7
duration: 45s
cluster: {nodes: 3, config: {lease_ttl: 6s, heartbeat_every: 600ms, vote_ttl: 8s}}
disk: {sync: 1s}
assumptions: {unique_ids: false}
timeline:
  - {at: 10s, for: 16s, pause: n3}
  - {at: 21s, twin: n3}
  - {at: 24s, reset: any, silent: true}  # hits n3'
eventually: [twins_part]
