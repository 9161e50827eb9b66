version: 2
include: system.inc.yaml
cluster:
  config:
    run: [python3, late_acks.py, --pool=prefork, --concurrency=2, --prefetch-multiplier=1]
eventually: [jobs_complete]
