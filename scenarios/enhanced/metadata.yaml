# The detector knows more than a type and a severity: which bus, which cell. It is told to whatever answers the fault, at
# each attempt, also when another fault is reported meanwhile.
version: 2
name: metadata
description: what a report tells besides reaches the action
seeds: 1..5
include: policies.inc.yaml
cluster:
  config:
    recovery_actions: {restart_radio: {max_retries: 2}}
targets:
  power: {runs: reduce_power_load, takes: 5s}
  radio: {runs: restart_radio, result: fail}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, metadata: {bus: 2, cells: [a, "b c"]}}}
  - {at: 31s, anomaly: {type: thermal_fault, severity: 0.1, metadata: {sensor: t4}}}
  - {at: 40s, anomaly: {type: comm_fault, severity: 0.9, metadata: {band: S, note: "type=none of ours"}}}
  - {at: 42s, anomaly: {type: power_fault, severity: 0.1}}
expect:
  - {target: power, accepted: 1}
  - {target: radio, at_least: 2}
always: [metadata_passed_on]
