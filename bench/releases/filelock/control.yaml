# Wrong on purpose: a lock that expires after a second.
version: 2
include: system.inc.yaml
cluster: {config: {env: {LOCK: expiring}}}
always: [one_leader]
