# Two processes called n3 have an action that waits for its next attempt, when one of them refuses to work. It can be shut down
# all the same, and its intent ends.
version: 2
name: refused-while-waiting
description: R9 and R12, who has refused can be shut down, and its intents end
seeds: 1..20
duration: 200s
assumptions: {unique_ids: true}
cluster: {nodes: 3, config: {orchestrator: enhanced, recovery_actions: {cache_purge: {max_retries: 3}}, action_backoff: {base: 8s, cap: 30s, jitter: equal}}}
targets: {cache: {runs: cache_purge, result: fail, takes: 100ms}}
timeline:
  - {at: 30s, crash: n3}
  - {at: 70s, restart: n3}
  - {at: 70s, twin: n3, as: other}
  - {at: 70500ms, trigger: cache_purge, on: n3}
  - {at: 70500ms, trigger: cache_purge, on: other}
  - {at: 120s, stop: n3}
  - {at: 120s, stop: other}
expect:
  - {event: duplicate_id, count: 1}
  - {after: 119s, event: stopped, count: 2}
eventually: [intents_end]
