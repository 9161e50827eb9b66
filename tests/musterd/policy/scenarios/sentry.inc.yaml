version: 2
seeds: 1..2
cluster:
  config:
    policy: {name: sentry}
    labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: c}}
    cooldowns: {renew: 1s, fence: 1s}
always: [situation_is_true]
