version: 2
seeds: 1
duration: 15s
recovery: true
cluster:
  process: command
  groups:
    log: {run: [perl, sequenced_streams.pl, log], ready: {output: ready}}
    producer: {run: [perl, sequenced_streams.pl], after: [log]}
workload: {model: set, clients: [producer], every: 100ms..300ms, timeout: 3s}
