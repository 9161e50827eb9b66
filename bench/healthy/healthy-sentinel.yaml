# Redis with Sentinel under the default faults. It may lose writes, but must accept new ones.
version: 2
include: ../../examples/servers/redis-sentinel.inc.yaml
duration: 20s
cluster:
  nodes: [client]
  config: {run: [sleep, infinity]}
finally:
  - run:
      - sh
      - -c
      - |
        set -- $(redis-cli -u "$REDIS_URL" sentinel get-master-addr-by-name mymaster)
        redis-cli -e -h "$1" incr jobs
    within: 1m
