# The heir was cut off when the leader acted, and comes back when that one is dead and the store has
# just lost everything: it is elected before the third member writes its ledger again. A majority
# has promised it, but one of them knows more than the heir, so that it waits, and then keeps the
# cooldown.
include: handover.inc.yaml
name: successor-waits
description: R16, a new leader does not act before it knows what its majority holds
tags: [handover, cooldown, partition, store, crash]
cluster:
  config: {heartbeat_every: 9s, cooldowns: {safe_mode: 80s}}
  configs: {witness: {witness: true}}
timeline:
  - {at: 0s, crash: n3}
  - {at: 0s, restart: n3, config: witness}  # so that the heir is the only candidate
  - {at: 26s, switchover: n1, optional: true}
  - {at: 29s, for: 21s, partition: [[n2], [store]]}
  - {at: 37s, crash: n1}
  - {at: 50s, store: flushall}
expect:
  - {by: 75s, after: 50s, event: ledger_inherited}
  - {by: 170s, target: modes, at_least: 2}
