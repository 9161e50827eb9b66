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
workload:  # `read` must print the $ID that was last stored under $KEY
  write: {url: 'http://app/$KEY', body: '$ID'}
  read: {url: 'http://app/$KEY'}
  clients: [client]
fuzz: {nodes: [app], from: 0s, until: 8s, proxied: [app]}
