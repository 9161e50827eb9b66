# Three daemons (from PATH) on a real Redis, under the default faults. One must lead in the end.
version: 2
include: ../../examples/servers/redis.inc.yaml
duration: 30s
cluster:
  nodes: 3
  config:
    run: [musterd, --config, /etc/muster/musterd.yaml]
    mounts: {/shared: {volume: shared}}
    files:
      /etc/muster/musterd.yaml:
        text: |
          node: $(MUSTER_NODE)
          members: [$(MUSTER_PEERS:%)]
          bootstrap: all
          state: $(MUSTER_STATE)/state
          store: {host: redis}
          lease_ttl: 6s
          heartbeat_every: 1s
          while_leading: [sh, -c, 'while : >/shared/led; do sleep 3; done']
finally:
  - {run: [rm, -f, /shared/led]}
  - {run: [test, -e, /shared/led], within: 1m}
