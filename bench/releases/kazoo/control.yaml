# Wrong on purpose: holders ignore the loss of their session.
version: 2
include: system.inc.yaml
cluster:
  config:
    run: [python3, recipes.py, zookeeper, Election]
    env: {IGNORE_LOSS: 1}
timeline:
  - {when: got, of: n1, after: 3s, for: 5s, pause: n1}
