# The radio fails again while its restart cools down. The other step of the policy needs a failed restart,
# so nothing is left but to wait. The radio is restarted when the cooldown ends, though nobody reports the
# fault again.
version: 2
name: step-after-its-cooldown
description: recovery, a step of a chain that a cooldown has stopped starts as soon as that is over
tags: [recovery, cooldown]
seeds: 1..20
include: policies.inc.yaml
cluster: {config: {advanced: {verify_recovery_success: false}, cooldowns: {restart_radio: 60}}}
network: {latency: 1ms..5ms}
targets: {radio: {runs: restart_radio, takes: 1s}}
timeline:
  - {at: 30s, anomaly: {type: comm_fault, severity: 0.8}}
  - {at: 50s, anomaly: {type: comm_fault, severity: 0.8}}
expect:
  - {at: 90s, target: radio, accepted: 1}
  - {by: 92s, target: radio, accepted: 2}
  - {target: radio, accepted: 2}
eventually: [chains_followed]
