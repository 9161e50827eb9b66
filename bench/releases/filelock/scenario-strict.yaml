# After a crash, this lock waits for an operator by design.
version: 2
include: system.inc.yaml
duration: 13s
cluster: {config: {env: {LOCK: strict}}}
always: [one_leader]
fuzz: {often: [pause, slow, stall, clock_drift, clock_wall], without: [others]}
