# An operator pauses the cluster's recovery while a member of the legacy wire can still become the leader. That wire has no
# place for a pause. The bridges keep it, and nobody acknowledges it: when both bridges are gone, n1 leads and acts.
include: bridge.inc.yaml
name: bridge-pause-not-acknowledged
description: R16, a pause is acknowledged only when every possible leader hears of it
duration: 180s
targets: {safe: {runs: safe_mode}}
timeline: # n1 leads
  - {at: 0s, crash: [n2, n3]}
  - {at: 5s, restart: [n2, n3]}
  - {at: 30s, stop: [n2, n3]}
  - {at: 32s, restart: [n2, n3], config: bridge, bootstrap: true}
  - {at: 60s, stop: n1}
  - {at: 90s, pause_recovery: true}
  - {at: 100s, trigger: safe_mode}
  - {at: 110s, stop: [n2, n3]}
  - {at: 112s, restart: n1}
  - {at: 160s, trigger: safe_mode}
expect:
  - {by: 91s, event: pause_asked, count: 1}
  - {event: pause_durable, count: 0}
  - {by: 109s, result: skipped_paused, action: safe_mode, at_least: 1}
  - {at: 159s, leader: n1}
  - {target: safe, accepted: 1}
always: [one_valid_lease]
