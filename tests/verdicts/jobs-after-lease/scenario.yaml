version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  groups:
    server: {run: [perl, batcher.pl, server], ready: {output: ready}}
    holder:
      nodes: 2
      run: [perl, batcher.pl]
      after: [server]
      leads: {output: 'acquired (\d+)', until: lost, term: 1}
      acts: {output: 'did (\S+)', after_lease: 1}
