include: ../jobs.inc.yaml
duration: 160s  # a worker looks for expired deliveries only every 100 s
cluster:
  nodes: 1
  config:
    run: [python3, late_acks.py]
fuzz: {until: 25s}
