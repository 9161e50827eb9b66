# The command `request` must get an `answer` from the server: at first, after a crash and after a
# graceful restart.
seeds: 1
duration: 40s
cluster:
  process: command
  nodes: [client]
  config: {run: [sleep, infinity]}
timeline:
  - {at: 5s, exec: client, run: request}
  - {at: 10s, crash: server, for: 1s}
  - {at: 18s, exec: client, run: request}
  - {at: 22s, stop: server, for: 2s}
  - {at: 36s, exec: client, run: request}
expect: [{event: answer, at_least: 3}]
