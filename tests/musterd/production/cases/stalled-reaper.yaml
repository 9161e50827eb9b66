version: 2
description: the service ends with its lease, although the guard's inner process stalls
include: ../members.inc.yaml
env: {until: 10s, shutdown: 24s, duration: 27s}
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
timeline:
  - {at: 8s, name: leader, as: old}
  - {at: 8s, partition: [[old], [store]], for: 12s}
  # Nothing arrives from Redis, so this hits the guard as it reads the request to stop.
  - {when: leader_lost, stall: old, call: receive, point: after, by: 8s}
expect:
  - {event: thread.stalled, count: 1}
  - {event: serving, during: [12s, 17s], count: 1}
