# Redis loses its data during the first election, and a voter promises another candidate. The leader has to notice that,
# although it polls far less often than that voter writes heartbeats. Found by muster fuzz.
version: 2
name: rare-polls-strand-a-voter
description: R19, a leader takes a new epoch for a voter that cannot back it, even where polls are rare
seeds: 1..10
duration: 200s
lenient: true
cluster: {nodes: 3, config: {lease_ttl: 1m, poll_every: 5s, heartbeat_every: 1s}}
timeline:
  - {at: 60.316s, store: restore}
