# Runs the daemons as they are deployed. `muster fuzz FILE` searches for faults that break them.
version: 2
duration: 41s
cluster:
  process: command
  groups:
    app:
      nodes: [n1, n2, n3]
      run: ['perl', 'web.pl']
      env: {NODE: '$(MUSTER_MACHINE)'}
      ready: {port: 80}
      restart_after: 2s  # as its init system does; an action may stop it
    daemon:
      machine: app
      daemon: {include: 'musterd.yaml', bootstrap: all}
      run: [musterd]
      env: {NODE: '$(MUSTER_MACHINE)'}
    client:
      idle: true
workload:  # after the faults, `read` must print each $ID that `write` has stored
  write: {url: 'http://n1/items', body: '$ID'}
  read: {url: 'http://n1/items'}
  clients: [client]
  from: 8s
  every: 1s..3s
  timeout: 5s
fuzz: {nodes: [app, daemon], from: 8s, until: 36s}  # other groups get no faults
