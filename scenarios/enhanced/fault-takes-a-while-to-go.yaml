version: 2
name: fault-takes-a-while-to-go
description: health is looked at again before an action is called unverified
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 40s, anomaly: {type: thermal_fault, severity: 0.7}}     # it cools down slowly
expect:
  - {at: 70s, result: success, action: activate_cooling, at_most: 0}
  - {result: success, action: activate_cooling, count: 1}
