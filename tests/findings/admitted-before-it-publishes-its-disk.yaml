# A new voter cannot read its disk for a while, and publishes that it has none. It is admitted before it publishes the disk
# again, which the others remember; `newcomer_is_new` took it for one with another disk. Found by muster fuzz.
version: 2
name: admitted-before-it-publishes-its-disk
description: newcomer_is_new, a voter that publishes no disk has not changed it
seeds: 2
duration: 20s
cluster: {nodes: 3, config: {heartbeat_every: 4s, bootstrap: all}}
timeline:
  - {at: 5s, for: 1s, disk: error}
  - {at: 5s, for: 10ms, crash: n1}
  - {at: 9s, store: lose_reply}
  - {at: 13s, store: lose_reply}
expect:
  - {event: voter_admitted, of: n1}
