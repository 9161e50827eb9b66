version: 2
duration: 60s
cluster: {process: muster, nodes: 3}    # what to run: muster's own leader election
timeline:                               # what to break
  - {at: 30s, for: 20s, crash: leader}
always: [one_valid_lease]               # what to check: never two leaders
