# On each machine, with PGPASSWORD set: NODE=n1 ./failoverd --config failoverd.yaml. See README.md.
include: failover-settings.yaml
node: ${NODE}
members: [n1, n2, n3]
bootstrap: true
state: state-${NODE}
recording: ${NODE}.jsonl
store: {host: "${REDIS_HOST:127.0.0.1}", port: "${REDIS_PORT:6379}"}
health: {command: [sh, postgres.sh, health], interval: 3s, timeout: 2s}  # the policy's probe_time
actions:
  default: [muster-fence, --state, "fence-${NODE}", --, sh, postgres.sh]
