# With synchronous_mode_strict, no failover loses a commit that was acknowledged without a warning.
include: ../../../examples/servers/etcd.inc.yaml
duration: 150s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [client]
  config:
    run: [python3, postgres_client.py]
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    etcd:
      nodes: 1
      env: {ETCD_HEARTBEAT_INTERVAL: 500, ETCD_ELECTION_TIMEOUT: 2500}
      root: shared
      port: auto
      slow_stop: fail
    pg:
      nodes: 3
      after: [etcd]
      env: {SYNCHRONOUS: "true", TZ: UTC}
      run: [sh, start-patroni.sh]
      ready: {output: 'no action\. I am'}
      events: {promoted: promoted self to leader}
      stop_timeout: 60s
      root: shared
      port: auto
      slow_stop: fail
disk: {model: durable}
workload:
  {model: set, clients: [client], operations: {add: 1}, every: 500ms..1500ms, timeout: 10s, from: 15s, until: 110s, settle: 15s}
eventually: [clients_progress]
fuzz: {nodes: [pg1, pg2, pg3, etcd1], from: 20s, until: 90s}
