version: 2
description: members that know one node of a Redis Cluster follow their slot through a failover
include: [members.inc.yaml, ../../../examples/servers/redis-cluster.inc.yaml, witness.inc.yaml]
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {host: redis2}
  groups:
    redis: {restart_after: 1s, stop_signal: SIGKILL}
    witness: {env: {SERVERS: redis2}}
timeline:
  - {at: 12s, crash: redis1, for: 10s}
expect:
  - {after: 12s, event: net.opened, of: n1, peer: redis4}
  - {during: [30s, 43s], leader: any}
