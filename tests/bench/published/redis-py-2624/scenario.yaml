version: 1
duration: 10s
cluster:
  process: command
  nodes: [client]
  config: {time: virtual, run: [python3, asyncio_client.py]}
  groups:
    redis:
      run: [sh, -c, 'exec redis-server --dir "$MUSTER_STATE" --protected-mode no --appendonly yes --appendfsync always']
      ready: {output: Ready to accept connections}
workload: {model: kv, clients: client, operations: {read: 2, write: 1}}
