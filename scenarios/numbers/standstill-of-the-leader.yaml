# The leader stands still for half a minute. Its lease goes on for a while, but nobody does its work:
# that time counts as without a leader, until another one is elected.
include: ../lease.inc.yaml
name: standstill-of-the-leader
description: numbers, a paused leader does not count
tags: [numbers, pause]
duration: 90s
timeline:
  - {at: 40s, for: 30s, pause: leader}
expect:
  - {leaderless: {longest: 10s..16s}}
  - {counter: elections, count: 2}
