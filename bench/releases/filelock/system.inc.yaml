# The soft locks for shared file systems have one holder.
include: ../embedded/lock.inc.yaml
cluster:
  config:
    run: [python3, filelock_driver.py]
    env: {LOCK: read-write}
