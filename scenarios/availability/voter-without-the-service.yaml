version: 2
name: voter-without-the-service
description: Members report a voter that could lead without running the service
tags: [availability]
seeds: 1..10
duration: 90s
cluster:
  config: {while_leading: [scheduler]}
  configs: {idle: {while_leading: null}, witness: {witness: true}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: idle}
  - {at: 40s, crash: n3}
  - {at: 41s, restart: n3, config: witness}
expect:
  - {at: 20s, event: setting_differs, count: 4}
  - {after: 41s, by: 70s, event: setting_agrees, count: 2}
