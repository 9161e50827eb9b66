version: 2
duration: 20s
cluster:
  process: command
  groups:
    server: {nodes: 1, run: [perl, session.pl, server]}
    client: {nodes: 1, run: [perl, session.pl, client], may_stay: [silent]}
fuzz: {faults: [crash]}
