# n3 is cut off while the others come to vote for SAFE, and they die before it is back. Their votes are
# still there, other than n3 had seen them last, and nobody is behind them any more: when they changed
# n3 cannot tell, and they do not count.
include: astra.inc.yaml
name: astra-votes-of-the-dead
description: the origin's votes count while they are seen to change, not because they have changed
health:
  n1: &curve [{at: 42s, failed_components: 2}]
  n2: *curve
timeline:
  - {at: 0s, crash: [n1, n2]}
  - {at: 5s, restart: [n1, n2]}
  - {at: 40s, for: 40s, partition: [[n3], [store]]}
  - {at: 75s, crash: [n1, n2]}
expect:
  - {at: 39s, mode: PRIMARY}
  - {during: [40s, 120s], mode: PRIMARY, of: n3}
always: [decided_with_quorum]
