# A second process with the leader's name starts. On this wire the newcomer cannot tell the leader's lock from one of its
# own earlier life, and takes it. The leader reads that its lock was taken by another process of its name: it steps down and
# leaves the lock there, so the two do not take it from each other for ever.
include: astra.inc.yaml
name: astra-twin
description: R9, a member that has lost the lock to its own name does not take it back
assumptions: {unique_ids: false}
timeline:
  - {at: 40s, twin: leader}
expect:
  - {at: 39s, leader: any}
  - {by: 45s, after: 40s, event: leader_lost, count: 1}
  - {after: 45s, by: 120s, event: leader_lost, count: 0}
  - {after: 45s, by: 120s, event: campaign, count: 0}
