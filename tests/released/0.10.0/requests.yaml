# Runs a server and a client in virtual time.
#
#   muster run FILE -v    run it, and show what happened
#   muster fuzz FILE      search for faults that break it
version: 2
seeds: 1
duration: 11s
cluster:
  process: command
  groups:
    app:
      run: ['perl', 'web.pl']
      ready: {port: 80}
    client:
      idle: true
      after: [app]
workload:  # after the faults, `read` must print each $ID that `write` has stored
  write: {url: 'http://app/items', body: '$ID'}
  read: {url: 'http://app/items'}
  clients: [client]
fuzz: {nodes: [app], from: 0s, until: 8s, proxied: [app]}
