# Wrong on purpose: clients trust a plain read, which a follower answers from its own state.
version: 1
include: system.inc.yaml
cluster:
  config: {env: {PLAIN_READS: 1}}
