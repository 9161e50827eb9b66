# Real processes in place of the Lua scripts, in the same scenarios:
#   muster run scenarios/locks/long-pause.yaml --with examples/service/locks/service.yaml
# ${process} and the other variables are what the scenario's own `cluster` says.
cluster:
  process: command
  config:
    time: virtual
    run: [python3, locks.py, "${process}"]
    env: {TTL: "${ttl}", WORK: "${work}", REQUEST_TIMEOUT: "${request_timeout}"}
    leads: {output: became leader, until: lost}
