# One daemon that is its own cluster: no Redis, no other members. examples/local/start makes the
# folder that it needs and starts it.
node: demo
coordinator: {type: local}
state: "${MUSTER_DEMO:/tmp/muster-demo}/state"
health: {file: "${MUSTER_DEMO:/tmp/muster-demo}/health.json", max_age: none}  # edited by hand
actions:
  default: [./act]                # beside this file; what it is told stands in its environment

poll_interval: 2s
thresholds: {circuit_open_duration: 5s, failed_components: 2}
cooldowns: {circuit_restart: 30s, safe_mode: 60s}
