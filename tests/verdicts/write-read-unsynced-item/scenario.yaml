version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    app: {run: [perl, note_files.pl], ready: {output: ready}}
    client: {idle: true}
workload:
  write: perl note_files.pl ask put $ID
  read: perl note_files.pl ask get $ID
  clients: [client]
  every: 2100ms..2500ms
