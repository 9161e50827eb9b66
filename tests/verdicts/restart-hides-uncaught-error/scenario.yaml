version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    app: {run: [python3, -S, poller.py], ready: {output: ready}, after: [db], restart_after: 1s}
    db: {run: [perl, -e, 'require "./Pair.pm"; serve(sub { "pong" })'], ready: {output: ready}}
