# The store executes everything the leader sends, but no answer comes back: its record stays fresh
# while it cannot know that. It steps down all the same; the record ends with its TTL or its
# release.
include: ../lease.inc.yaml
name: one-way-to-leader
description: R11, what is not answered does not count, even if it was done
tags: [partition, one_way]
duration: 150s
timeline:
  - {at: 30s, for: 30s, one_way: true, partition: [[store], [leader]]}
expect:
  - {by: 41s, event: leader_lost}
  - {by: 82s, after: 41s, leader: any}
eventually: [leader_returns, members_listed]
