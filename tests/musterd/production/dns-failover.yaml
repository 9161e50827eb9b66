version: 2
description: members follow a name to the new primary, while the old one keeps their connections
include: [members.inc.yaml, replicated.inc.yaml, witness.inc.yaml]
cluster:
  config:
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: base.yaml
          store: {host: db.test}
  groups:
    redis:
      aliases: [db.test]
      env: {ROLE: {redis1: '', default: replicaof redis1 6379}}
    witness: {env: {SERVERS: db.test}}
timeline:
  - {at: 12s, exec: redis2, may_fail: true,
     run: [sh, -c, 'redis-cli replicaof no one; redis-cli config rewrite']}
  - {at: 12s, exec: redis1, may_fail: true,
     run: [sh, -c, 'redis-cli replicaof redis2 6379; redis-cli config rewrite']}
  - {at: 14s, dns: move, alias: db.test, to: redis2}
expect:
  - {after: 14s, by: 16s, event: net.opened, of: n1, peer: redis2}
  - {during: [25s, 43s], leader: any}
