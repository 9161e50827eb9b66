# A lasting fault, and a fenced action against it. Configs include acting.yaml.
cluster:
  script: require "promises" {stop = 5000}; require "actions" (${cooldown_ms})
  config:
    mounts: {/target: {volume: target, shared: true}}
    files:
      /etc/muster/acting.yaml:
        text: |
          store: {url: "$(REDIS_URL)"}
          health: {file: health.json, max_age: 24h}
          poll_interval: 2s
          cooldowns: {safe_mode: ${cooldown_ms}ms}
          recovery_actions: {safe_mode: {timeout: 1s, runs_on: leader}}
          actions:
            default: [muster-fence, --state, /target/fence, --, sh, /etc/muster/act]
      /etc/muster/health.json:
        text: '{"system": {"status": "DEGRADED", "failed_components": 2}}'
      /etc/muster/act:
        text: echo >>/target/acted-$MUSTER_EPOCH-$MUSTER_INTENT-$MUSTER_ATTEMPT
always: [actions_fenced, actions_cool_down]
