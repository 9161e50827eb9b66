version: 2
seeds: 1
duration: 15s
cluster:
  process: command
  groups:
    server: {run: [perl, tenant.pl, server], ready: {output: ready}}
    tenant:
      nodes: 2
      run: [perl, tenant.pl]
      after: [server]
      leads: {output: acquired, until: lost, overlap: 15s}
