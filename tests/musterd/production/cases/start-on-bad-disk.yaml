version: 2
description: members that start on a full, failing or read-only disk serve once it is repaired
include: ../members.inc.yaml
env: {until: 10s, shutdown: 24s, duration: 26s}
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {url: "$(REDIS_URL)"}
timeline:
  - {at: 8s, crash: all, for: 1s}
  - {at: 8500ms, disk: full, on: n1, for: 3s}
  - {at: 8500ms, disk: error, on: n2, for: 3s}
  - {at: 8500ms, disk: read_only, on: n3, for: 3s}
  - {at: 23s, exec: all, run: [musterctl, ready]}
expect: [{event: serving, after: 9s}]
