# Each worker takes job numbers from Redis in three threads or tasks, and prints values that differ
# between native runs: times, random numbers, addresses and the order of hash tables.
duration: 6s
cluster:
  process: command
  nodes: 2
  config:
    time: virtual
    acts: {output: 'job (\d+) done'}
timeline:
  - {at: 1s, pause: n1, for: 1s}
  - {at: 2s, partition: [[n2], [store]], for: 1s}
  - {at: 3s, crash: n1, for: 1s}
expect:
  - {after: 5s, event: job_done, of: n1}
  - {after: 5s, event: job_done, of: n2}
