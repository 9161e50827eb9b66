include: ../jobs.inc.yaml
duration: 60s
cluster:
  nodes: 1
  config:
    run: [node, jobs.js]
