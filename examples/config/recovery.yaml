# The basic recovery orchestrator: which health calls for which action.
#
#   muster lint examples/config/recovery.yaml
#
# A number without a unit counts seconds; 90s, 5m and 1.5h say it themselves.
enabled: true                     # false: nothing is done but by hand
poll_interval: 10                 # between two looks at the health

thresholds:
  circuit_open_duration: 120      # a circuit breaker open for longer: circuit_restart
  retry_failures_1h: 40           # more failed retries within an hour: cache_purge
  failed_components: 3            # so many failed components of a member: safe_mode
  min_anomaly_accuracy: 0.75      # a classifier that is right less often: safe_mode

# After its end, whatever came of it, an action does not start again for so long.
cooldowns:
  circuit_restart: 120
  cache_purge: 300
  safe_mode: 600

recovery_actions:
  circuit_restart:
    timeout: 20                   # including any wait for the target
    max_retries: 2                # further attempts after a failure
  cache_purge:
    enabled: true
    scope: local                  # on the member itself; cluster: by the leader alone
  safe_mode:
    timeout: 15
