version: 2
description: A mild thermal fault is answered by cooling.
duration: 2m
cluster: {nodes: 3, config: {include: ../thermal.yaml}}
timeline: [{at: 60s, anomaly: {type: thermal_fault, severity: 0.65}}]
expect: [{after: 60s, event: action_started, action: activate_cooling}]
