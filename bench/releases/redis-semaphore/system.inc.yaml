include: ../holders.inc.yaml
duration: 40s
cluster:
  config:
    run: [node, holder.js]
    events: {alive: '^alive (\w+)'}
    env: {LOCKS: Mutex Semaphore MultiSemaphore RedlockMutex RedlockSemaphore}
store: {masters: 3}
