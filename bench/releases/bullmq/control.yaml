# Wrong on purpose: Redis forgets the jobs when it restarts.
version: 2
include: system.inc.yaml
cluster:
  groups:
    redis: {env: {APPENDONLY: "no"}}
