# A Redis primary, redis1, with two replicas and three Sentinels, which know it as mymaster
# (Debian: redis-server). Workers get REDIS_SENTINELS; REDIS_HOST and REDIS_PORT are a Sentinel's.
cluster:
  process: command
  config:
    time: virtual
    env:
      REDIS_SENTINELS: "sentinel1:26379,sentinel2:26379,sentinel3:26379"
      REDIS_URL: "redis://sentinel1:26379"
      REDIS_HOST: sentinel1
      REDIS_PORT: 26379
  groups:
    redis:
      nodes: 3
      setup:
        - sh
        - -ec
        - |
          exec >"$MUSTER_STATE/redis.conf"
          printf '%s\n' 'protected-mode no' 'save ""' 'repl-diskless-sync-delay 0'
          [ "$MUSTER_NODE" = redis1 ] || echo 'replicaof redis1 6379'
      run: [sh, -c, 'cd "$MUSTER_STATE" && exec redis-server redis.conf']
      ready: {output: 'Synchronization with replica .* succeeded|sync: Finished with success'}
      stop_timeout: 15s  # a primary waits up to 10 s for lagging replicas
    sentinel:
      nodes: 3
      after: [redis]
      env: {DOWN_AFTER_MS: 2000, FAILOVER_TIMEOUT_MS: 5000}
      setup:
        - sh
        - -ec
        - |
          printf 'sentinel %s\n' 'resolve-hostnames yes' 'monitor mymaster redis1 6379 2' \
            "down-after-milliseconds mymaster $DOWN_AFTER_MS" \
            "failover-timeout mymaster $FAILOVER_TIMEOUT_MS" >"$MUSTER_STATE/sentinel.conf"
      run: [sh, -c, 'cd "$MUSTER_STATE" && exec redis-server sentinel.conf --sentinel']
      ready: {output: '\+sentinel sentinel'}
