# n3 is cut off and gets three orders, of which the first outlives a restart. Meanwhile the cluster enters SAFE_MODE.
# None of those orders knew of that, so they do not end it. The next order does.
version: 2
name: many-orders-in-a-partition
description: R16, orders to a member that is cut off end no phase that the cluster has entered meanwhile
tags: [orders, phases, partition]
seeds: 1..10
duration: 200s
cluster:
  nodes: 3
  config: {orchestrator: enhanced}
timeline:
  - {at: 20s, for: 50s, partition: [[n3], [store]]}
  - {at: 25s, phase: DEPLOYMENT, on: n3}
  - {at: 27s, for: 2s, crash: n3}
  - {at: 35s, phase: NOMINAL_OPS, on: n3}
  - {at: 40s, phase: PAYLOAD_OPS, on: n3}
  - {at: 50s, phase: SAFE_MODE, on: n1}
  - {at: 140s, phase: NOMINAL_OPS, on: n2}
expect:
  - {at: 60s, state: {phase: PAYLOAD_OPS}, of: n3}
  - {at: 139s, state: {phase: SAFE_MODE, besides: PAYLOAD_OPS}, of: all}
  - {at: 141s, state: {phase: NOMINAL_OPS}, of: all}
always: [phase_reaches_all]
