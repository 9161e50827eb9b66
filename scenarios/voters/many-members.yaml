# Eighteen members, fifteen of them voters, the most that there can be. The leader dies; the next one has
# the promises of eight.
version: 2
name: many-members
description: R8, fifteen voters and members without a vote beside them
tags: [voter, quorum]
seeds: 1..20
duration: 60s
cluster: {process: muster, nodes: 18, voters: 15}
timeline:
  - {at: 30s, crash: leader}
expect:
  - {by: 52s, after: 31s, leader: any}
  - {event: bootstrapped, count: 15}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, members_listed]
