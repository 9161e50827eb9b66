node: ${HOSTNAME}
members: [n1, n2, n3]
bootstrap: all
state: /var/lib/muster/state
store: {host: redis.internal}
health: {command: [sh, probe.sh]}
poll_interval: 2s
thresholds: {system_failed: true}
recovery_actions:
  safe_mode: {runs_on: leader, timeout: 20s, cooldown: 5s}
actions:
  safe_mode: [muster-fence, --state, /var/lib/muster/kv.fence, --, python3, -S, failover.py]
  default: ['true']
