# n2 wakes up and is told that the dry run is over, and at once of a new one, on a disk that refuses to sync: after a crash the end stands there, and
# nothing of the new one. n2 had not said that it kept it. `dry_run_runs_nothing` still counted the first one as kept. Found by muster fuzz.
version: 2
name: end-written-and-not-kept
description: a dry run is kept from when its member says so, until it is ended
seeds: 1..50
duration: 40s
cluster: {nodes: 3, config: {renew_every: 2s, poll_every: 600ms, recovery_policies: {}}}
timeline:
  - {at: 2s, dry_run: true}
  - {at: 16s, for: 18s, pause: n2}
  - {at: 20s, dry_run: false}
  - {at: 30s, health: {n2: {failures_1h: 60}}}
  - {at: 30s, dry_run: true}
  - {at: 30s, disk: error}
  - {at: 35s, for: 1s, crash: any}
