node: ${HOSTNAME}
members: [n1, n2, n3]
bootstrap: all
state: /var/lib/muster/state
store: {host: redis.internal}
health: {url: "http://127.0.0.1:8080/health"}
poll_interval: 2s
thresholds: {system_failed: true}
recovery_actions:
  safe_mode: {runs_on: leader, cooldown: 15s, cooldown_per: member}
actions:
  safe_mode: [muster-fence, --state, /var/lib/muster/app.fence, --, sh, restart.sh]
  default: ['true']
