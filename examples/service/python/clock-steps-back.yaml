# A limit of the fixed worker, which no lock can remove: it names each job after the current second, so it repeats jobs
# when the wall clock goes back. Preventing that needs a durable record of the jobs that are done.
version: 2
duration: 12s
cluster:
  process: command
  nodes: [app1]
  config:
    run: [/usr/bin/python3, worker_mended.py]
    acts: {output: 'job (\d+) done'}
store: {persistence: none}
timeline:
  - {at: 9s, clock: app1, which: wall, step: -2s}
always: [no_job_twice]
expect_failure: no_job_twice
