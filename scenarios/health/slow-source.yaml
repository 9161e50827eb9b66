# A health source answers later than a request may take. It counts as silent while it does, and its
# late answers are not taken for an answer to a later question.
version: 2
name: slow-source
description: an answer that comes too late is no answer
tags: [health, slow]
seeds: 1..20
duration: 120s
cluster: {process: muster, nodes: 3, config: {poll_interval: 5s}}
timeline:
  - {at: 30s, for: 40s, link: n1-health, latency: 1500ms}
expect:
  - {by: 40s, after: 30s, event: health, of: n1}
  - {by: 85s, after: 70s, event: health, of: n1}
  - {event: action_started, count: 0}
eventually: [leader_returns, leadership_stable]
