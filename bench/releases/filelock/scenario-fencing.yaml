# However long holders stall, no two get the same generation.
version: 2
include: system.inc.yaml
cluster: {config: {leads: {output: '^entered (\d+)', term: 1, until: ^leaving}}}
always: [one_leader_per_epoch]
