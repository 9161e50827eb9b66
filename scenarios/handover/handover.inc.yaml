# Common part: three nodes that all report the same lasting fault, so that whoever leads answers it,
# once a minute. Never run by itself.
version: 2
seeds: 1..20
duration: 180s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s, cooldowns: {safe_mode: 60s}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 30s, failed_components: 2}]
  n2: [{at: 30s, failed_components: 2}]
  n3: [{at: 30s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 2s}}
always: [history_held, cooldown_kept, effect_epoch]
eventually: [leader_returns, faults_answered]
