# A second voter_init comes while the state of the first is on its way to the disk: what the voter has
# heard by then was enough, and the second is refused. Found by muster fuzz.
version: 2
name: voter-init-twice
description: R7 as it is judged, who has heard the others need not hear them again
seeds: 1..5
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, poll_every: 600ms}
assumptions: {durable_voters: false}
timeline:
  - {at: 10s, crash: n3, disk: lost}
  - {at: 12500ms, restart: n3}
  - {at: 26s, voter_init: n3, floor: 1000}
  - {at: 28.106s, voter_init: n3, floor: 1912}
