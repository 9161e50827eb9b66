version: 2
include: system.inc.yaml
cluster: {config: {env: {COMPACT: 1}}}
