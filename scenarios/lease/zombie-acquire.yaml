# The leader dies. When the next one campaigns, the way from all nodes to the store is held up for
# eight seconds, longer than an attempt lives. Candidates give up, and then their acquires arrive
# after all, for attempts that nobody stands for any more. Their owners release such records.
include: ../lease.inc.yaml
name: zombie-acquire
description: R15, a command that outlives its client is released by its owner
tags: [lease, zombie]
duration: 120s
timeline:
  - {at: 30s, crash: leader}
  - {after: 31s, when: campaign, for: 8s, one_way: true, partition: [[all], [store]]}
expect:
  - {by: 80s, after: 31s, leader: any}
  - {by: 80s, after: 31s, event: zombie_released}
eventually: [leader_returns, members_listed, leadership_stable]
