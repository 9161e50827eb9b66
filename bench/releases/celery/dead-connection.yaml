# Without TCP keepalive, the worker waits for a BRPOP reply forever, despite `socket_timeout`.
version: 2
include: system.inc.yaml
duration: 90s
cluster:
  config: {env: {NO_KEEPALIVE: 1}}
timeline:
  - {at: 11500ms, reset: n1, silent: true}
expect_failure: jobs_complete
