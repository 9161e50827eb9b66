# Seven members, three of them voters. The members without a vote neither promise nor lead; when two
# voters are down there is no leader, however many members are up.
include: ../lease.inc.yaml
name: members-without-vote
description: R8, the electorate is the configured voters, not those who are present
tags: [voter, quorum, origin]
duration: 150s
cluster: {nodes: 7, voters: 3}
timeline:
  - {at: 30s, for: 40s, crash: n2}
  - {at: 30s, for: 40s, crash: n3}
  - {at: 30s, for: 10s, crash: n7}
expect:
  - {during: [46s, 70s], leader: none}
  - {by: 92s, after: 70s, leader: any}
  - {event: bootstrapped, count: 3}
  - {event: voter_unfit, count: 0}
  - {event: promised, of: n4, count: 0}
  - {event: campaign, of: n7, count: 0}
eventually: [leader_returns, members_listed, leadership_stable]
