version: 2
include: system.inc.yaml
duration: 45s
cluster:
  config: {env: {RECONFIGURE: 1}}
