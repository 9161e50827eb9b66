version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    app: {run: [perl, notes.pl], ready: {output: ready}}
    client: {idle: true}
workload:
  write: perl notes.pl ask put $ID
  read: perl notes.pl ask list
  clients: [client]
  every: 2100ms..2500ms
