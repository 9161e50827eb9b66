include: ../replicated-log.inc.yaml
duration: 30s
cluster:
  config:
    run: [python3, replica.py, "$(MUSTER_NODE):7000", "$(MUSTER_PEERS:%:7000)"]
    restart_after: 1s
disk: {model: durable}  # the documentation does not mention power failures
fuzz: {until: 15s}
