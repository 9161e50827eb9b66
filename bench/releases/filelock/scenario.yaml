# A holder that stalls for longer than stale_threshold loses the lock by design.
version: 2
include: system.inc.yaml
always: [one_leader]
fuzz: {length: 1ms..700ms, count: 1..4}
