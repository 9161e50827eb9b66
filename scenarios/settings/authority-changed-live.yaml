# An operator changes the authority from the store to the voters by a rolling restart. The last member
# with the old setting leads and is cut off, and Redis forgets its record at that moment. The others know
# that it may lead without them, and wait.
version: 2
name: authority-changed-live
description: members that disagree about the authority elect nobody new
tags: [settings, authority, partition, store]
seeds: 1..50
duration: 260s
cluster: {nodes: 3, config: {authority: store}, configs: {voters: {authority: voters}}}
timeline:
  - {at: 40s, switchover: n3, optional: true}
  - {at: 60s, stop: n1}
  - {at: 61s, restart: n1, config: voters}
  - {at: 90s, stop: n2}
  - {at: 91s, restart: n2, config: voters}
  - {at: 130s, partition: [[n3], [store]], for: 20s}
  - {at: 130s, store: evict, key: leader}
  - {at: 180s, stop: n3}
  - {at: 181s, restart: n3, config: voters}
expect:
  - {by: 129s, event: setting_differs, at_least: 2}
  - {by: 240s, after: 182s, leader: any}
always: [one_valid_lease]
eventually: [leader_returns]
