# The classes for one server, which is found by its name.
version: 2
include: scenario.yaml
cluster:
  config:
    env: {LOCKS: Mutex Semaphore MultiSemaphore, REDIS_URLS: "redis://store:$(REDIS_PORT)"}
store: {masters: 1}
