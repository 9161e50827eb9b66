# A limitation: see docs/musterd/singleton-services.md.
version: 2
description: the service outlives its lease if both processes of the guard stall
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
  # The inner process as it reads the request to stop, then the outer one as it takes over.
  - {when: leader_lost, stall: old, call: receive, point: after, by: 8s}
  - {at: 8s, stall: old, place: process_tree_kill+0, by: 8s}
expect_failure: one_service
