# The production musterd (from PATH) and its guard, on a real Redis. A node counts as the leader
# while its `while_leading` program runs.
version: 2
include: redis.inc.yaml
duration: 90s
cluster:
  nodes: 3
  config:
    run: [musterd, --config, /etc/muster/musterd.yaml]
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
          while_leading: [sleep, infinity]
    leads: {output: program_started, until: program_ended}
tolerates: {nodes: 1}
timeline:
  - {at: 20s, crash: leader, for: 10s}
  - {at: 45s, partition: [[leader], [redis]], for: 15s}
  - {at: 65s, crash: redis, disk: cached, for: 1s}
expect:
  - {event: leader_elected, at_least: 3}
  - {at: 90s, leader: any}
always: [one_leader]
