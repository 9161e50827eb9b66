# A fifth voter joins as the manual says.
# The leader keeps its lease until it is stopped last, and the new voters elect the next one at once.
version: 2
name: planned-four-to-five
description: R8, a planned change of voters costs one handover
tags: [electorate, operator]
seeds: 1..20
duration: 190s
cluster: {nodes: 5, voters: 4, next: [n1, n2, n3, n4, n5], config: {while_leading: [scheduler]}}
timeline:
  - {at: 1s, program: all, stops_in: 100ms}
  - {at: 25s, switchover: n1, optional: true}
  - {at: 30s, crash: n5}
  - {at: 31s, restart: n5, electorate: next}
  - {at: 70s, stop: n2}
  - {at: 71s, restart: n2, electorate: next}
  - {at: 90s, stop: n3}
  - {at: 91s, restart: n3, electorate: next}
  - {at: 110s, stop: n4}
  - {at: 111s, restart: n4, electorate: next}
  - {at: 150s, stop: n1}
  - {at: 151s, restart: n1, electorate: next}
expect:
  - {after: 30s, by: 149s, event: program_term, count: 0}
  - {after: 150s, by: 152s, event: program_up}
  - {after: 150s, by: 152s, event: electorate_settled, at_least: 1}
  - {after: 152s, by: 190s, event: program_term, count: 0}
always: [one_program, lease_has_majority]
