include: [../holders.inc.yaml, sole-zookeeper.inc.yaml]
duration: 45s
cluster:
  config:
    run: [python3, recipes.py, zookeeper, Election, Semaphore, ReadWriteLock]
