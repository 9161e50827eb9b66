# Wrong on purpose: the file is not synced.
version: 2
include: system.inc.yaml
cluster: {config: {env: {NO_SYNC: 1}}}
