# Wrong on purpose: nothing is synced.
version: 2
include: system.inc.yaml
cluster: {config: {env: {OPTIONS: '{"noSync": true}'}}}
