version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  nodes: 1
  config: {run: [perl, producer.pl]}
  groups:
    broker: {run: [perl, broker.pl], ready: {output: ready}}
workload: {model: queue, clients: n1, operations: {enqueue: 1}, every: 1s, timeout: 3s, until: 2500ms}
