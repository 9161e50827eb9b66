version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    app: {run: [perl, retried_notes.pl], ready: {output: ready}}
    client: {idle: true, after: [app]}
workload:
  model: exactly-once
  write: perl retried_notes.pl ask put $ID
  read: perl retried_notes.pl ask list
  clients: [client]
  every: 800ms..1s
  timeout: 8s
