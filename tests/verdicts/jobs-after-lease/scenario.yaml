version: 2
seeds: 1
duration: 20s
cluster:
  process: command
  groups:
    server: {run: [perl, batcher.pl, server], ready: {output: ready}}
    holder:
      run: [perl, batcher.pl]
      after: [server]
      leads: {output: acquired, until: lost}
      acts: {output: did a job, after_lease: 1}
