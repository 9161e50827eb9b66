# A sick member restarts, and watches for a twin for some seconds before it joins. The leader sees only the record of its
# former life, which grows too old to act on. `block_is_real` demanded the action as soon as the cooldown was over.
version: 2
name: sick-before-it-has-joined
description: nothing is known of the health of a member that has not joined yet
seeds: 3
duration: 50s
cluster:
  nodes: 2
  next: [n1]
  config: {authority: store, heartbeat_every: 800ms, poll_every: 1500ms, poll_interval: 1s, cooldowns: {safe_mode: 2}}
health: {n2: [{at: 4s, failed_components: 2}]}
timeline:
  - {at: 10s, stop: n1}
  - {at: 20s, restart: n1, electorate: next}
  - {at: 38s, stop: n2}
  - {at: 39s, restart: n2}
