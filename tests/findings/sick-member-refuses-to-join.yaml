# A sick member restarts while another cluster uses the same keys, and refuses to join. Nobody hears of its health any
# more. `members_take_turns` demanded a turn for it.
version: 2
name: sick-member-refuses-to-join
description: a member that has refused to join waits for no recovery
seeds: 1
duration: 20s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, heartbeat_every: 1s, poll_interval: 1s, cooldowns: {safe_mode: 2}}
health: {n2: [{at: 4s, failed_components: 2}], n3: [{at: 4s, failed_components: 2}]}
timeline:
  - at: 6s
    store: set
    key: '{muster:muster}:settings:x1'
    value: 'M 0000000000000000bd98c3ac53ed02ce lease_ttl=6000 longest=6000 voter=x1:0000000000000001 voter=x2:0000000000000002'
  - {at: 6s, for: 1s, crash: n3}
  - at: 7s
    store: set
    key: '{muster:muster}:leader'
    value: 'H 36 8000025853ed02ce 1 x1 0000000000000000bd98c3ac53ed02ce 0 0'
