# The leader recovers, and one voter is replaced while the cooldown runs: each is restarted with the
# next electorate, the leader last. Whoever is elected in the end has it from those who held it.
include: handover.inc.yaml
name: cooldown-while-voters-change
description: R16, a cooldown survives a change of voters
tags: [handover, cooldown, electorate]
duration: 500s
cluster: {nodes: 4, voters: 3, next: [n1, n2, n4], config: {cooldowns: {safe_mode: 240s}}}
timeline:
  - {when: action_ended, then: 5s, stop: n4}
  - {when: action_ended, then: 7s, restart: n4, electorate: next}
  - {at: 45s, voter_init: n4, floor: 100, optional: true}
  - {at: 80s, stop: n2}
  - {at: 82s, restart: n2, electorate: next}
  - {at: 130s, stop: n3}
  - {at: 132s, restart: n3, electorate: next}
  - {at: 180s, stop: n1}
  - {at: 182s, restart: n1, electorate: next}
expect:
  - {by: 240s, after: 182s, leader: any}
  - {at: 265s, target: modes, accepted: 1}
  - {target: modes, accepted: 2}
