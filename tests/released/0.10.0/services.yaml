# One service of a machine is killed alone, and then another machine loses its power.
include: machines.yaml
duration: 10s
workload: null
fuzz: null
timeline:
  - {at: 7s, for: 1s, crash: daemon2, disk: cached}
  - {at: 8s, for: 1s, crash: n3}
