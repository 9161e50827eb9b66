version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    api: {run: [perl, framing.pl, serve], ready: {output: ready}}
    client: {run: [perl, framing.pl]}
