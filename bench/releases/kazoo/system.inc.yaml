include: [../holders.inc.yaml, sole-zookeeper.inc.yaml]
duration: 45s
cluster:
  config:
    run: [python3, recipes.py, zookeeper, Election, Semaphore, ReadWriteLock]
allow: [{reason: uncaught_error}]  # by design, any error ends recipes.py
