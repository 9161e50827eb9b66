# Fails: service_runs.
# Why: n1 exited with status 1 by itself; its last line: corrupt state (at 2.000 s)
# From muster fuzz, seed 1: nodes 1 -> 1, entries 2 -> 1.
# Rate: 6 of 6 fresh seeds fail; its 4 seeds catch the bug with 99% probability.
# Again: muster run b/service_runs-1.yaml --seed 1
version: 2
name: program-1-shrunk
defends: service_runs
seeds: 1..4
lenient: true
must_reach: [timeline, service_runs]
duration: 6s
cluster:
  process: command
  nodes: 1
  config:
    run: [sh, store.sh]
    env: {MODE: fast}
    files:
      /etc/store:
        text: |
          size = 1
    directory: '..'
timeline:
  - {at: 1s, for: 1s, crash: n1}
