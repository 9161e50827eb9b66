# The correct register of store.go, which must be in PATH as race-store. See docs/results.md.
version: 2
duration: 6s
cluster:
  process: command
  nodes: [client1, client2, client3]
  config: {run: [race-store, client]}
  groups:
    server:
      run: [race-store, none]
      ready: {output: ready}
workload:
  model: register
  clients: [client1, client2, client3]
  operations: {read: 2, write: 1}
  every: 20ms..100ms
always: [linearizable]
fuzz:  # the server does not handle I/O errors
  from: 200ms
  nodes: [server]
  often: [crash, pause, slow, stall, partition, partition_one_way, link, reset]
  without: [others]
