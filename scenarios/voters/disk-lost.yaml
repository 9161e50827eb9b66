# A voter's disk is replaced by an empty one. It may not form a first state again, as the cluster
# has an epoch that it might have promised: it refuses, and stays a member without a vote. The
# others have their majority without it.
include: ../lease.inc.yaml
name: disk-lost
description: R7, a voter that lost its state is not let in again by itself
tags: [voter, disk, loss]
duration: 150s
timeline:
  - {at: 30s, crash: n3, disk: lost}
  - {at: 40s, restart: n3}
expect:
  - {by: 76s, after: 53s, leader: {not: n3}}
  - {by: 60s, event: voter_unfit, of: n3}
  - {event: promised, of: n3, at_most: 1}
  - {during: [76s, 150s], leader: {not: n3}}
eventually: [members_listed]
assumptions: {durable_voters: true}  # it holds all the same
