# Maelstrom's broadcast workload. It passes without faults; `muster fuzz` finds a lost item.
version: 2
duration: 10s
cluster:
  process: command
  nodes: 3
  config: {protocol: maelstrom, run: [python3, gossip.py]}
workload: {model: set, clients: all, every: 100ms..500ms}
fuzz: {often: [partition, pause], without: [others]}
