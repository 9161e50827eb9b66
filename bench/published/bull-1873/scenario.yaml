# Every accepted job runs. Redis keeps its data.
version: 2
include: ../../../examples/servers/redis.inc.yaml
duration: 20s
cluster:
  nodes: [app]
  config: {run: [node, bull_service.js], ready: {port: 8000}, restart_after: 1s}
  groups:
    redis:
      run: [redis-server, --dir, $(MUSTER_STATE), --protected-mode, 'no', --appendonly, 'yes',
            --appendfsync, always]
    client: {idle: true}
workload:
  write: {url: 'app:8000/$ID', method: POST}
  read: {url: 'app:8000'}
  clients: [client]
  every: 1s
  within: 3m  # even the fixed version can take 90 s to retry a stalled job
