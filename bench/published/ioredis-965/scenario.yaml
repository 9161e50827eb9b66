# Each command gets its own reply, and requests succeed again after the faults.
version: 2
include: ../../../examples/servers/redis.inc.yaml
duration: 20s
cluster:
  nodes: [app]
  config:
    run: [node, pipeline.js]
    ready: {port: 8000}
    restart_after: 1s
    events: {wrong_reply: wrong reply}
  groups:
    client: {idle: true}
workload:
  commands:
    - {on: client, run: {url: 'app:8000'}, every: 1s, timeout: 2s}
never: [wrong_reply]
