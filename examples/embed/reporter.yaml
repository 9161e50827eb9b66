# NODE=n1 ./reporter, and likewise n2 and n3. Then `touch n2.broken`.
node: ${NODE}
members: [n1, n2, n3]
bootstrap: all
state: state-${NODE}
store: {host: 127.0.0.1, port: "${REDIS_PORT:6379}"}
lease_ttl: 6s
heartbeat_every: 1s
poll_interval: 1s
thresholds: {system_failed: true}
recovery_actions:
  safe_mode: {runs_on: subject, cooldown: 10s, cooldown_per: member}
