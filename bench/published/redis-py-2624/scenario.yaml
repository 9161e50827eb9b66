version: 2
duration: 10s
cluster:
  process: command
  nodes: [client]
  config: {time: virtual, run: [python3, asyncio_client.py],
           resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail, child_crash: ignore}
  groups:
    redis:
      run: [sh, -c, 'exec redis-server --dir "$MUSTER_STATE" --protected-mode no --appendonly yes --appendfsync always']
      ready: {output: Ready to accept connections}
      root: shared
      port: auto
      slow_stop: fail
      child_crash: ignore
disk: {model: durable}
workload: {model: kv, clients: client, operations: {read: 2, write: 1}}
