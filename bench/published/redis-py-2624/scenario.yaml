version: 2
duration: 10s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [client]
  config: {time: virtual, run: [python3, asyncio_client.py],
           resolver: hosts, tcp: ideal, root: shared, port: auto, slow_stop: fail}
  groups:
    redis:
      run: [sh, -c, 'exec redis-server --dir "$MUSTER_STATE" --protected-mode no --appendonly yes --appendfsync always']
      ready: {output: Ready to accept connections}
      root: shared
      port: auto
      slow_stop: fail
disk: {model: durable}
workload: {model: kv, clients: client, operations: {read: 2, write: 1}}
