# Wrong on purpose: Sentinel cannot turn redis1 into a replica.
version: 2
include: system.inc.yaml
cluster:
  groups:
    redis:
      run:
        - sh
        - -c
        - |
          [ "$MUSTER_NODE" != redis1 ] || set -- --rename-command slaveof a --rename-command replicaof b
          cd "$MUSTER_STATE" && exec redis-server redis.conf "$@"
