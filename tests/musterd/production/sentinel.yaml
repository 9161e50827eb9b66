version: 2
description: members follow a Sentinel failover
include: [members.inc.yaml, replicated.inc.yaml, witness.inc.yaml]
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {sentinel: {master: mymaster, addresses: [sentinel1, sentinel2]}}
  groups:
    witness: {env: {SERVERS: sentinel1 sentinel2}}
    sentinel:
      nodes: 2
      after: [redis]
      run: [redis-server, $(MUSTER_STATE)/sentinel.conf, --sentinel]
      restart_after: 1s
      ready: {output: '\+monitor'}
      files:
        $(MUSTER_STATE)/sentinel.conf:
          text: |
            sentinel resolve-hostnames yes
            sentinel monitor mymaster redis2 6379 2
            sentinel down-after-milliseconds mymaster 2000
            sentinel failover-timeout mymaster 3000
timeline:
  - {at: 13s, crash: redis2, for: 10s}
expect:
  - {after: 13s, event: net.opened, of: n1, peer: redis1}
  - {during: [35s, 43s], leader: any}
