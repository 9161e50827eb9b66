# Two members, so that the store says who leads, which both say at their start. Nobody waits for
# promises: there is a leader as soon as it is clear that no twin lives. It is shut down, and the other
# leads within a renewal; that one dies, and the first leads again when the record is a lease old.
version: 2
name: store-quiet
description: R1 and R4, where the store is the authority its reply makes a leader
tags: [authority, start, crash]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 2, config: {authority: store}}
timeline:
  - {at: 30s, stop: leader, as: first}
  - {at: 40s, restart: first}
  - {at: 60s, crash: leader, as: second}
  - {at: 65s, restart: second}
expect:
  - {by: 1s, event: authority_store, count: 2}
  - {by: 14s, leader: any}
  - {by: 33s, after: 31s, leader: {not: first}}
  - {by: 78s, after: 60s, leader: first}
  - {event: promised, count: 0}
  - {event: bootstrapped, count: 0}
  - {event: voter_unfit, count: 0}
  - {at: 119s, of: leader, state: {epoch: 3}}
always: [one_leader_per_epoch, one_valid_lease]
eventually: [leader_returns, members_listed, leadership_stable]
