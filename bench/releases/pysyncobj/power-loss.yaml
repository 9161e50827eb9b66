# The journal is never synced: https://github.com/bakwc/PySyncObj/issues/84.
version: 2
include: system.inc.yaml
cluster:
  config: {leads: null}
disk: {model: linux}
timeline:
  - {at: 4s, for: 100ms, crash: all}
expect_failure: replicas_agree
