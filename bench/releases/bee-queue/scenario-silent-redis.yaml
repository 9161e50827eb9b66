# TCP needs 15 minutes to notice a silent peer, so progress is required only after a restart.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {REDIS_URL: "redis://store:$(REDIS_PORT)"}}
timeline:
  - {at: 25s, for: 1s, crash: all}
eventually: [jobs_complete]
fuzz:
  often: [reset_silent, dns, reset, crash, store_crash, store_answer]
  without: [others]
  until: 20s
