# A candidate's command is held back for longer than a lease_ttl, and confirm_timeout is longer still. The candidate has
# given up when it reads its own record, and releases it. `own_attempt` took the attempt for a running one.
# Found by muster fuzz.
version: 2
name: failed-campaign-ends-with-its-lease
description: R15, an attempt whose command has failed lasts for a lease_ttl at most
seeds: 1..20
duration: 20s
cluster: {nodes: 3, config: {lease_ttl: 6s, confirm_timeout: 20s, heartbeat_every: 1s}}
timeline:
  - {at: 6.1s, for: 10s, partition: [[n3], [store]]}
  - {at: 10s, crash: n2}
always: [own_attempt]
