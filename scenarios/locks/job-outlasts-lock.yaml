# Nothing goes wrong here. The job takes longer than the key lives, and nobody renews it: the next member finds no key.
# What helps: renew the lock while the job goes on (renewed.lua).
include: [locks.inc.yaml]
name: job-outlasts-lock
description: a lock without renewal ends before its job
seeds: 1..20
cluster: {process: set-nx.lua}
expect_failure: one_leader
