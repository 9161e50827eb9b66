# A leader steps down, and its program takes more than a second to end. Its record stays for so long, which own_attempt
# took for a record that nobody gives back.
version: 2
name: record-kept-for-its-program
description: R17, a record is kept until the program has ended
seeds: 1..20
duration: 30s
cluster:
  nodes: 3
  config:
    lease_ttl: 6s
    poll_every: 200ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    while_leading: [scheduler]
    on_change: [announce]
network: {latency: 2097us..12582us}
disk: {sync: 2261us..6785us}
timeline:
  - {at: 1s, program: all, stops_in: 4s}
  - {at: 12s, step_down: leader}
