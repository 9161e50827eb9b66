duration: 8s
cluster:
  process: command
  nodes: 1
  config: {ready: {output: ^ready}}
workload: {model: set, clients: all, every: 100ms..400ms}
eventually: [clients_progress]
