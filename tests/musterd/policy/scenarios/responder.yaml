version: 2
description: The leader acts on the anomalies of every member, with the history in place of a state.
seeds: 1..5
duration: 4m
cluster:
  config:
    policy: {name: responder, zone: east}
    poll_interval: 2s
    recovery_actions: {throttle: {cooldown_per: member}}
  script: |
    always("parameters_arrive", function(e)
      if e.event == "out.action" and e.attempt > 0 then
        return e.data[4] == (e.data[1] == "evacuate" and "east" or '{"sensor":"cpu"}'), e.data[4]
      end
    end)
timeline:
  - {at: 40s, anomaly: {type: overheating, severity: 0.4}, on: n1}
  - {at: 40s, anomaly: {type: overheating, severity: 0.9, metadata: {sensor: cpu}}, on: [n2, n3]}
  - {at: 90s, anomaly: {type: overheating, severity: 0.9}, on: n3}
expect:
  - {result: success, action: throttle, count: 2}
  - {event: target_started, subject: n1, count: 0}
  - {event: target_started, subject: n2, count: 1}
  - {result: success, action: evacuate, subject: n3, count: 1}
always: [parameters_arrive]
