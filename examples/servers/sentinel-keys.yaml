# Redis replicates asynchronously: `muster fuzz` finds a failover that loses an acknowledged write.
# Each server has a client, which asks the Sentinels for the primary.
version: 2
include: redis-sentinel.inc.yaml
duration: 24s
cluster:
  groups:
    client:
      idle: true
      machine: redis
      env: {ASK: redis-cli -p 26379 -h sentinel$(MUSTER_INDEX) sentinel get-master-addr-by-name}
workload:
  write: set -- $($ASK mymaster); redis-cli -e -h $1 set $KEY $ID
  read: set -- $($ASK mymaster); redis-cli -e -h $1 get $KEY
  clients: [client]
  every: 1s..2s
  from: 4s
fuzz: {nodes: [redis, sentinel], from: 5s, until: 18s, faults: [partition]}
