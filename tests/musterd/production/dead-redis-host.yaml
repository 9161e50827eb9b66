version: 2
description: with the settings in the manual, the loss of the primary's host does not interrupt the service
include: [members.inc.yaml, replicated.inc.yaml, witness.inc.yaml]
env: {shutdown: 70s, duration: 80s, until: 40s}
cluster:
  script: require "promises" {lease = 20000, stop = 9500, witness = true}
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          lease_ttl: 20s
          stop_timeout: 5s
          store: {sentinel: {master: mymaster, addresses: [sentinel1, sentinel2, sentinel3]}}
  groups:
    witness: {env: {SERVERS: sentinel1 sentinel2 sentinel3}}
    sentinel:
      nodes: 3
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
  - {at: 30s..34s, crash: [redis2, sentinel1]}
expect:
  - {event: serving, count: 1}
  - {during: [30s, 69s], leader: any}
